package main

import (
	"context"
	"os"
	"slices"
	"time"

	"github.com/twmb/franz-go/pkg/kgo"
	"github.com/twmb/franz-go/pkg/kversion"
)

type franz struct {
	producer *kgo.Client
	session  *kgo.GroupTransactSession
}

func seeded(options ...kgo.Opt) []kgo.Opt {
	return append(options, kgo.SeedBrokers(servers...), kgo.AllowAutoTopicCreation())
}

func newFranz(options ...kgo.Opt) *kgo.Client { return must(kgo.NewClient(seeded(options...)...)) }

func fromFranz(r *kgo.Record) record {
	found := record{key: r.Key, value: r.Value}
	for _, h := range r.Headers {
		found.headers = append(found.headers, header(h))
	}
	return found
}

func poll(ctx context.Context, consumer *kgo.Client) []*kgo.Record {
	fetches := consumer.PollFetches(ctx)
	fetches.EachError(func(_ string, _ int32, err error) { report(err) })
	return fetches.Records()
}

func (f *franz) connect(allAcks, transactional bool) {
	options := []kgo.Opt{
		kgo.RecordPartitioner(kgo.ManualPartitioner()),
		kgo.ProducerBatchCompression(kgo.SnappyCompression()),
	}
	if !allAcks {
		options = append(options, kgo.RequiredAcks(kgo.LeaderAck()), kgo.DisableIdempotentWrite())
	}
	if !transactional {
		f.producer = newFranz(options...)
		return
	}
	options = append(options, kgo.TransactionalID(topic), kgo.ConsumerGroup(topic), kgo.ConsumeTopics(topic))
	f.session = must(kgo.NewGroupTransactSession(seeded(options...)...))
	f.producer = f.session.Client()
}

func (f *franz) send(r record, partition int32, done func(int64, error)) {
	sent := &kgo.Record{Topic: topic, Partition: partition, Key: r.key, Value: r.value}
	for _, h := range r.headers {
		sent.Headers = append(sent.Headers, kgo.RecordHeader(h))
	}
	f.producer.Produce(context.Background(), sent, func(r *kgo.Record, err error) { done(r.Offset, err) })
}

func (f *franz) begin() { check(f.session.Begin()) }

// franz-go commits only the offsets of what a member has polled, so this polls up to the offset.
func (f *franz) end(commit bool, offset int64) {
	for polled := int64(0); polled < offset; {
		fetches := f.session.PollRecords(context.Background(), 1)
		check(fetches.Err())
		polled += int64(fetches.NumRecords())
	}
	if must(f.session.End(context.Background(), kgo.TransactionEndTry(commit))) != commit {
		panic("the transaction was aborted")
	}
}

func (*franz) read(each func(int64, record) bool) {
	first := map[string]map[int32]kgo.Offset{topic: {0: kgo.NewOffset().AtStart()}}
	options := []kgo.Opt{kgo.ConsumePartitions(first), kgo.FetchIsolationLevel(kgo.ReadCommitted())}
	if slices.Contains(os.Args, "without-epochs") {
		options = append(options, kgo.MaxVersions(kversion.V2_0_0()))
	}
	consumer := newFranz(options...)
	defer consumer.Close()
	for {
		for _, r := range poll(context.Background(), consumer) {
			if !each(r.Offset, fromFranz(r)) {
				return
			}
		}
	}
}

func (*franz) member(ctx context.Context, cooperative bool, each func(record)) {
	balancer := kgo.RangeBalancer()
	if cooperative {
		balancer = kgo.CooperativeStickyBalancer()
	}
	consumer := newFranz(kgo.ConsumerGroup(topic), kgo.ConsumeTopics(topic), kgo.Balancers(balancer),
		kgo.SessionTimeout(10*time.Second), kgo.HeartbeatInterval(time.Second),
		kgo.AutoCommitInterval(500*time.Millisecond))
	defer consumer.Close()
	for ctx.Err() == nil {
		for _, r := range poll(ctx, consumer) {
			each(fromFranz(r))
		}
	}
}
