package io.lograft.features.tiering.backup;

import io.lograft.base.ObjectStore;
import io.lograft.features.tiering.partition.RemoteStorage;
import java.util.function.Function;

/**
 * What a node gives to tiered storage.
 *
 *
 * @param url of its store; empty if it has none
 * @param stores opens the store at a URL, without I/O, or throws INVALID_CONFIG
 * @param close ends the threads of the storage
 */
public record TierResources(RemoteStorage storage, String url, Function<String, ObjectStore> stores, Runnable close) {}
