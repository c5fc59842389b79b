package io.lograft.features.links.copy;

import io.lograft.dataplane.api.MirrorLogs;

/** What a node gives to its cluster links. */
record LinkResources(int brokerId, MirrorLogs logs, Source.Factory sources, SchemaCopy schemas) {}
