// All that a producer, a subscriber and a worker need besides their business code, which is in orders.go.

package main

import (
	"context"
	_ "embed"
	"log"
	"math"
	"time"

	"google.golang.org/grpc"
	"google.golang.org/grpc/codes"
	"google.golang.org/grpc/credentials/insecure"
	"google.golang.org/grpc/keepalive"
	"google.golang.org/grpc/status"
	"google.golang.org/protobuf/proto"

	pb "orders/gen/lograft/v1"
)

//go:embed gen/service_config.json
var serviceConfig string

// The service config retries unary calls, and the pings detect a node that has died silently.
func connect(address string) (*grpc.ClientConn, error) {
	return grpc.NewClient(address, grpc.WithTransportCredentials(insecure.NewCredentials()), grpc.WithDefaultCallOptions(grpc.MaxCallRecvMsgSize(math.MaxInt32)),
		grpc.WithDefaultServiceConfig(serviceConfig), grpc.WithKeepaliveParams(keepalive.ClientParameters{Time: 10 * time.Second}))
}

// publish writes the record once, provided that it has a MessageId.
func publish(ctx context.Context, conn *grpc.ClientConn, topic string, record *pb.PublishRecord) (*pb.PublishResponse, error) {
	return pb.NewMessagingServiceClient(conn).Publish(ctx, &pb.PublishRequest{Topic: topic, Records: []*pb.PublishRecord{record}})
}

// subscribe handles each record at least once, in the order of its partition.
func subscribe(ctx context.Context, conn *grpc.ClientConn, start *pb.SubscribeStart, handle func(*pb.ReceivedRecord)) error {
	for ; ; time.Sleep(time.Second) {
		stream, err := pb.NewMessagingServiceClient(conn).Subscribe(ctx)
		if err == nil {
			// If Send fails, Recv returns the reason.
			_ = stream.Send(&pb.SubscribeRequest{Request: &pb.SubscribeRequest_Start{Start: start}})
		}
		for response := new(pb.SubscribeResponse); err == nil; response, err = stream.Recv() {
			if response.GetGone() != nil || response.GetWaiting() != nil {
				log.Print(response)
			}
			for _, record := range response.GetRecords().GetRecords() {
				handle(record)
				done := []*pb.Acknowledgement{{Topic: response.GetRecords().Topic, Partition: response.GetRecords().Partition, Offset: record.Offset}}
				_ = stream.Send(&pb.SubscribeRequest{Request: &pb.SubscribeRequest_Acknowledge{Acknowledge: &pb.SubscribeAcknowledge{Records: done}}})
				_ = stream.Send(&pb.SubscribeRequest{Request: &pb.SubscribeRequest_Credit{Credit: &pb.SubscribeCredit{Records: proto.Uint32(1)}}})
			}
		}
		if code := status.Code(err); ctx.Err() != nil || code != codes.Unavailable && code != codes.ResourceExhausted && code != codes.DeadlineExceeded {
			return err
		}
		log.Print("subscribing again: ", err)
	}
}

// In work, a record is delivered again until its decision has been stored.
func work(ctx context.Context, conn *grpc.ClientConn, pull *pb.PullRequest, decide func(*pb.QueueRecord) *pb.QueueAcknowledgement) (err error) {
	for pulled := new(pb.PullResponse); err == nil; pulled, err = pb.NewQueueServiceClient(conn).Pull(ctx, pull) {
		for _, record := range pulled.Records {
			done := decide(record)
			done.Partition, done.Offset, done.LockId = record.Partition, record.Offset, record.LockId
			if _, err := pb.NewQueueServiceClient(conn).Acknowledge(ctx, &pb.AcknowledgeRequest{Queue: pull.Queue, Topic: pull.Topic, Acknowledgements: []*pb.QueueAcknowledgement{done}}); err != nil {
				return err
			}
		}
	}
	return err
}
