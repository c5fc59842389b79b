package io.lograft.broker.link;

import io.lograft.base.EventLoop;
import io.lograft.dataplane.api.MirrorLogs;

/** What a node gives to its cluster links. */
public record LinkResources(
        int brokerId, EventLoop loop, MirrorLogs logs, Source.Factory sources, SchemaCopy schemas) {}
