package main

import (
	"context"
	"errors"
	"log"
	"os"
	"time"

	"github.com/segmentio/kafka-go"
)

var kafkaGoLog = log.New(os.Stderr, "", log.Lmicroseconds)

// kafkaGoProduce uses &Writer{}, whose default is acks=0. The writer chooses the partition.
func kafkaGoProduce(s settings) sender {
	writer := &kafka.Writer{
		Addr:        kafka.TCP(s.brokers()...),
		Transport:   &kafka.Transport{ClientID: s["client.id"]},
		ErrorLogger: kafkaGoLog,
	}
	if acks, ok := s.acks(); ok {
		writer.RequiredAcks = kafka.RequiredAcks(acks)
	}
	writer.Completion = func(records []kafka.Message, err error) {
		for _, record := range records {
			switch {
			case err != nil:
				say("failed", string(record.Value), describe(err))
			case writer.RequiredAcks == kafka.RequireNone:
				say("acked", string(record.Value), -1)
			default:
				say("acked", string(record.Value), record.Offset)
			}
		}
	}
	return func(topic string, _ int32, values []string) {
		records := make([]kafka.Message, len(values))
		for i, value := range values {
			records[i] = kafka.Message{Topic: topic, Value: []byte(value)}
		}
		go func() {
			// Completion has told of WriteErrors. Any other error came before the records were queued.
			err := writer.WriteMessages(context.Background(), records...)
			if err != nil && !errors.As(err, &kafka.WriteErrors{}) {
				writer.Completion(records, err)
			}
		}()
	}
}

// kafkaGoConsume uses ReadMessage, which commits. A zero duration is kafka-go's default.
func kafkaGoConsume(ctx context.Context, s settings) {
	config := kafka.ReaderConfig{
		Brokers:           s.brokers(),
		GroupID:           s["group.id"],
		Topic:             s["topic"],
		Dialer:            &kafka.Dialer{ClientID: s["client.id"], Timeout: kafka.DefaultDialer.Timeout},
		SessionTimeout:    s.duration("session.timeout.ms", 0),
		HeartbeatInterval: s.duration("heartbeat.interval.ms", 0),
		CommitInterval:    s.duration("auto.commit.interval.ms", 0),
		ErrorLogger:       kafkaGoLog,
	}
	if s["auto.offset.reset"] == "latest" {
		config.StartOffset = kafka.LastOffset
	}
	if s.readsCommitted() {
		config.IsolationLevel = kafka.ReadCommitted
	}
	reader := kafka.NewReader(config)
	for ctx.Err() == nil {
		record, err := reader.ReadMessage(ctx)
		if err == nil {
			s.process(int32(record.Partition), record.Offset, record.Value)
		} else if ctx.Err() == nil {
			say("error", describe(err))
			time.Sleep(100 * time.Millisecond)
		}
	}
	if err := reader.Close(); err != nil {
		say("error", describe(err))
	}
}
