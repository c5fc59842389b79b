package io.lograft.broker.tier;

import io.lograft.base.EventLoop;
import io.lograft.base.ObjectStore;
import io.lograft.dataplane.tier.RemoteStorage;
import java.util.function.Function;

/**
 * What a node gives to tiered storage.
 *
 * @param loop the one that runs the links
 * @param url of its store; empty if it has none
 * @param stores opens the store at a URL, without I/O, or throws INVALID_CONFIG
 */
public record TierResources(
        int brokerId, EventLoop loop, RemoteStorage storage, String url, Function<String, ObjectStore> stores) {}
