package main

import (
	"context"
	"log"
	"os"
	"time"

	"github.com/IBM/sarama"
)

func saramaConfig(s settings) *sarama.Config {
	sarama.Logger = log.New(os.Stderr, "", log.Lmicroseconds)
	config := sarama.NewConfig()
	config.ClientID = s["client.id"]
	return config
}

func saramaProduce(s settings) sender {
	config := saramaConfig(s)
	config.Producer.Return.Successes = true
	config.Producer.Partitioner = sarama.NewManualPartitioner
	if acks, ok := s.acks(); ok {
		config.Producer.RequiredAcks = sarama.RequiredAcks(acks)
	}
	producer := must(sarama.NewAsyncProducer(s.brokers(), config))
	go func() {
		for {
			select {
			case sent := <-producer.Successes():
				say("acked", sent.Value, sent.Offset)
			case failure := <-producer.Errors():
				say("failed", failure.Msg.Value, describe(failure.Err))
			}
		}
	}()
	return func(topic string, partition int32, values []string) {
		for _, value := range values {
			text := sarama.StringEncoder(value)
			producer.Input() <- &sarama.ProducerMessage{Topic: topic, Partition: partition, Value: text}
		}
	}
}

func saramaConsume(ctx context.Context, s settings) {
	config := saramaConfig(s)
	consumer := &config.Consumer
	consumer.Return.Errors = true
	session, heartbeat := &consumer.Group.Session, &consumer.Group.Heartbeat
	session.Timeout = s.duration("session.timeout.ms", session.Timeout)
	heartbeat.Interval = s.duration("heartbeat.interval.ms", heartbeat.Interval)
	commits := &consumer.Offsets.AutoCommit
	commits.Interval = s.duration("auto.commit.interval.ms", commits.Interval)
	if s["auto.offset.reset"] == "earliest" {
		consumer.Offsets.Initial = sarama.OffsetOldest
	}
	if s.readsCommitted() {
		consumer.IsolationLevel = sarama.ReadCommitted
	}
	group := must(sarama.NewConsumerGroup(s.brokers(), s["group.id"], config))
	go func() {
		for err := range group.Errors() {
			say("error", describe(err))
		}
	}()
	// Consume returns at every rebalance.
	for ctx.Err() == nil {
		if err := group.Consume(ctx, []string{s["topic"]}, saramaHandler{s}); err != nil {
			say("error", describe(err))
			time.Sleep(100 * time.Millisecond)
		}
	}
	if err := group.Close(); err != nil {
		say("error", describe(err))
	}
}

// saramaHandler marks each record after it has processed it.
type saramaHandler struct{ settings settings }

func (h saramaHandler) Setup(session sarama.ConsumerGroupSession) error {
	sayPartitions("assigned", session.Claims()[h.settings["topic"]])
	return nil
}

func (h saramaHandler) Cleanup(session sarama.ConsumerGroupSession) error {
	sayPartitions("revoked", session.Claims()[h.settings["topic"]])
	return nil
}

func (h saramaHandler) ConsumeClaim(session sarama.ConsumerGroupSession, claim sarama.ConsumerGroupClaim) error {
	for {
		select {
		case record, open := <-claim.Messages():
			if !open {
				return nil
			}
			h.settings.process(record.Partition, record.Offset, record.Value)
			session.MarkMessage(record, "")
		case <-session.Context().Done():
			return nil
		}
	}
}
