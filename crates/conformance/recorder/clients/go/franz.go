package main

import (
	"context"
	"os"
	"time"

	"github.com/twmb/franz-go/pkg/kgo"
)

func franzClient(s settings, options []kgo.Opt) *kgo.Client {
	clock := func() string { return time.Now().Format("15:04:05.000 ") }
	logger := kgo.WithLogger(kgo.BasicLogger(os.Stderr, kgo.LogLevelInfo, clock))
	options = append(options, kgo.SeedBrokers(s.brokers()...), kgo.ClientID(s["client.id"]), logger)
	return must(kgo.NewClient(options...))
}

func franzProduce(s settings) sender {
	options := []kgo.Opt{kgo.RecordPartitioner(kgo.ManualPartitioner())}
	if acks, ok := s.acks(); ok && acks >= 0 {
		wanted := []kgo.Acks{kgo.NoAck(), kgo.LeaderAck()}[acks]
		options = append(options, kgo.RequiredAcks(wanted), kgo.DisableIdempotentWrite())
	}
	producer := franzClient(s, options)
	done := func(record *kgo.Record, err error) {
		if err == nil {
			say("acked", string(record.Value), record.Offset)
		} else {
			say("failed", string(record.Value), describe(err))
		}
	}
	return func(topic string, partition int32, values []string) {
		for _, value := range values {
			record := &kgo.Record{Topic: topic, Partition: partition, Value: []byte(value)}
			producer.Produce(context.Background(), record, done)
		}
	}
}

// franzConsume reports no revoked partitions: a callback for them would replace the one that commits.
func franzConsume(ctx context.Context, s settings) {
	tell := func(what string) func(context.Context, *kgo.Client, map[string][]int32) {
		return func(_ context.Context, _ *kgo.Client, partitions map[string][]int32) {
			sayPartitions(what, partitions[s["topic"]])
		}
	}
	options := []kgo.Opt{
		kgo.ConsumerGroup(s["group.id"]), kgo.ConsumeTopics(s["topic"]),
		kgo.OnPartitionsAssigned(tell("assigned")),
	}
	for key, option := range map[string]func(time.Duration) kgo.GroupOpt{
		"session.timeout.ms":      kgo.SessionTimeout,
		"heartbeat.interval.ms":   kgo.HeartbeatInterval,
		"auto.commit.interval.ms": kgo.AutoCommitInterval,
	} {
		if duration := s.duration(key, 0); duration > 0 {
			options = append(options, option(duration))
		}
	}
	switch s["auto.offset.reset"] {
	case "earliest":
		options = append(options, kgo.ConsumeResetOffset(kgo.NewOffset().AtStart()))
	case "latest":
		options = append(options, kgo.ConsumeResetOffset(kgo.NewOffset().AtEnd()))
	}
	if s.readsCommitted() {
		options = append(options, kgo.FetchIsolationLevel(kgo.ReadCommitted()))
	}
	consumer := franzClient(s, options)
	defer consumer.Close()
	for {
		fetches := consumer.PollFetches(ctx)
		if ctx.Err() != nil {
			return
		}
		fetches.EachError(func(_ string, _ int32, err error) { say("error", describe(err)) })
		fetches.EachRecord(func(record *kgo.Record) { s.process(record.Partition, record.Offset, record.Value) })
	}
}
