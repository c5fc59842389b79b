"""All that a producer, a subscriber and a worker need besides their business code, which is in orders.py."""

import sys
import time
from collections.abc import Callable
from pathlib import Path
from queue import SimpleQueue

import grpc
from lograft.v1 import messaging_pb2 as pb
from lograft.v1 import queue_pb2 as qb
from lograft.v1.messaging_pb2_grpc import MessagingServiceStub
from lograft.v1.queue_pb2_grpc import QueueServiceStub


def connect(address: str) -> grpc.Channel:
    """The service config retries unary calls, and the pings detect a node that has died silently."""
    limits = [("grpc.keepalive_time_ms", 10_000), ("grpc.http2.max_pings_without_data", 0), ("grpc.max_receive_message_length", -1)]
    return grpc.insecure_channel(address, [("grpc.service_config", (Path(__file__).parent / "stubs/service_config.json").read_text()), *limits])


def publish(channel: grpc.Channel, topic: str, record: pb.PublishRecord) -> None:
    """Writes the record once, provided that it has a message_id."""
    MessagingServiceStub(channel).Publish(pb.PublishRequest(topic=topic, records=[record]))


def subscribe(channel: grpc.Channel, start: pb.SubscribeStart, handle: Callable[[pb.ReceivedRecord], None]) -> None:
    """Handles each record at least once, in the order of its partition."""
    while True:
        requests: SimpleQueue[pb.SubscribeRequest | None] = SimpleQueue()
        requests.put(pb.SubscribeRequest(start=start))
        try:
            for response in MessagingServiceStub(channel).Subscribe(iter(requests.get, None)):
                if response.HasField("gone") or response.HasField("waiting"):
                    print(response, file=sys.stderr)
                for record in (batch := response.records).records:
                    handle(record)
                    done = pb.Acknowledgement(topic=batch.topic, partition=batch.partition, offset=record.offset)
                    requests.put(pb.SubscribeRequest(acknowledge=pb.SubscribeAcknowledge(records=[done])))
                    requests.put(pb.SubscribeRequest(credit=pb.SubscribeCredit(records=1)))
        except grpc.RpcError as failed:
            requests.put(None)
            if failed.code().name not in ("UNAVAILABLE", "RESOURCE_EXHAUSTED", "DEADLINE_EXCEEDED"):
                raise
            print("subscribing again:", failed.details(), file=sys.stderr)
            time.sleep(1)


def work(channel: grpc.Channel, pull: qb.PullRequest, decide: Callable[[qb.QueueRecord], qb.QueueAcknowledgement]) -> None:
    """A record is delivered again until its decision has been stored."""
    while True:
        for record in QueueServiceStub(channel).Pull(pull).records:
            done = decide(record)
            done.partition, done.offset, done.lock_id = record.partition, record.offset, record.lock_id
            QueueServiceStub(channel).Acknowledge(qb.AcknowledgeRequest(queue=pull.queue, topic=pull.topic, acknowledgements=[done]))
