#!/usr/bin/python3
"""An event-sourced account service: accounts.py ADDRESS ACCOUNT AMOUNT COMMAND_ID. A negative amount is a withdrawal."""

import sys
from collections.abc import Iterator
from pathlib import Path

sys.path.insert(0, str(Path(__file__).parent / "stubs"))

from lograft.v1 import messaging_pb2 as pb
from lograft.v1.messaging_pb2_grpc import MessagingServiceStub

from service import connect


def events(stub: MessagingServiceStub, account: bytes) -> Iterator[pb.ReceivedRecord]:
    request = pb.ReadKeyRequest(topic="accounts", key=account)
    while True:
        page = stub.ReadKey(request)
        yield from page.records
        if not page.HasField("next_offset"):
            return
        request.from_offset = page.next_offset


def book(stub: MessagingServiceStub, account: bytes, amount: int, command_id: str) -> int:
    """Returns the balance after the command."""
    while True:
        balance, last = 0, -1
        for event in events(stub, account):
            balance, last = balance + int(event.value), event.offset
            if event.headers[-1:] == [pb.Header(name="lograft-message-id", value=command_id.encode())]:
                return balance  # An earlier attempt has booked it.
        if balance + amount < 0:
            raise ValueError(f"the balance is only {balance}")
        record = pb.PublishRecord(key=account, value=b"%d" % amount, message_id=command_id, expected_key_offset=last)
        status = stub.Publish(pb.PublishRequest(topic="accounts", records=[record])).statuses[0]
        if not status.HasField("error"):  # The only error in the response is a conflict.
            return balance + amount


match sys.argv[1:]:
    case [address, name, number, command]:
        try:
            print(book(MessagingServiceStub(connect(address)), name.encode(), int(number), command))
        except ValueError as refused:
            sys.exit(f"accounts.py: {refused}")
    case _:
        sys.exit(__doc__)
