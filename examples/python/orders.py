#!/usr/bin/python3
"""An order service: orders.py ADDRESS TOPIC place|bill|ship. To place orders, give one ID on each line of the input."""

import sys
from pathlib import Path

sys.path.insert(0, str(Path(__file__).parent / "stubs"))

from lograft.v1 import messaging_pb2 as pb
from lograft.v1 import queue_pb2 as qb

from service import connect, publish, subscribe, work


def bill(record: pb.ReceivedRecord) -> None:
    print("billed", record.value.decode(), flush=True)


def ship(record: qb.QueueRecord) -> qb.QueueAcknowledgement:
    if record.value.endswith(b"99") and record.delivery_count == 1:
        return qb.QueueAcknowledgement(outcome=qb.QUEUE_OUTCOME_RELEASE, delay_ms=1000, reason="out of stock")
    print("shipped", record.value.decode(), flush=True)
    return qb.QueueAcknowledgement(outcome=qb.QUEUE_OUTCOME_ACCEPT)


match sys.argv[1:]:
    case [address, topic, "place"]:
        channel = connect(address)
        for order in filter(None, map(str.strip, sys.stdin)):
            publish(channel, topic, pb.PublishRecord(message_id=order, value=order.encode()))
            print("placed", order, flush=True)
    case [address, topic, "bill"]:
        start = pb.SubscribeStart(
            topic=topic,
            group=pb.SubscribeGroup(name=f"{topic}-billing"),
            start=pb.Position(earliest=True),
            credit=pb.SubscribeCredit(records=100),
        )
        subscribe(connect(address), start, bill)
    case [address, topic, "ship"]:
        work(connect(address), qb.PullRequest(topic=topic, queue=f"{topic}-shipping", max_records=10), ship)
    case _:
        sys.exit(__doc__)
