package io.lograft.features.tiering.partition;

import com.google.protobuf.InvalidProtocolBufferException;
import io.lograft.base.ErrorCode;
import io.lograft.base.LograftException;
import io.lograft.base.LoopFutures;
import io.lograft.base.TopicId;
import io.lograft.base.TopicIdPartition;
import io.lograft.proto.tier.v1.Extent;
import io.lograft.proto.tier.v1.Manifest;
import io.lograft.proto.tier.v1.Page;
import java.nio.ByteBuffer;
import java.util.HexFormat;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** One partition's objects in a bucket. */
public record PartitionObjects(Bucket bucket, TopicIdPartition id) {
    public static final String TOPICS = "topics/";
    public static final String MANIFEST = "manifest";
    public static final String DATA = "data/";

    private static final int COPIES_AT_ONCE = 8;

    /** The name of the topic's folder in {@link #TOPICS}. */
    public static String folderOf(TopicId topic) {
        return HexFormat.of().formatHex(topic.toBytes()) + "/";
    }

    private String folder() {
        return TOPICS + folderOf(id.topicId()) + id.partition() + "/";
    }

    String key(String object) {
        return folder() + DATA + object;
    }

    public CompletableFuture<Optional<Bucket.Stored<Manifest>>> manifest() {
        return bucket.read(folder() + MANIFEST, Manifest.parser());
    }

    /** Writes the next revision. Fails if the manifest no longer has this version, or with null if it exists. */
    public CompletableFuture<Bucket.Stored<Manifest>> replace(Manifest.Builder changed, @Nullable String version) {
        Manifest next = changed.setRevision(changed.getRevision() + 1).build();
        return bucket.replace(folder() + MANIFEST, next, version)
                .thenApply(written -> new Bucket.Stored<>(
                        next, written.orElseThrow(() -> StoreFailures.notReady("its manifest has just been changed"))));
    }

    /** The first claim of a leader, which has seen no manifest yet. */
    CompletableFuture<Bucket.Stored<Manifest>> claim(Optional<Bucket.Stored<Manifest>> found, int leaderEpoch) {
        return claim(found, leaderEpoch, Manifest.getDefaultInstance());
    }

    /**
     * Fences the leaders of earlier epochs, and every earlier write whose outcome is unknown. {@code remembered} is the leader's
     * latest manifest, which takes the place of a lost or an older one.
     */
    CompletableFuture<Bucket.Stored<Manifest>> claim(
            Optional<Bucket.Stored<Manifest>> found, int leaderEpoch, Manifest remembered) {
        Manifest before = found.map(Bucket.Stored::value).orElse(Manifest.getDefaultInstance());
        if (before.getLeaderEpoch() > leaderEpoch) {
            throw StoreFailures.notReady(
                    "the leader of epoch " + before.getLeaderEpoch() + " has claimed its manifest");
        }
        if (found.isPresent() && remembered.getExtentsCount() > 0 && before.getLeaderEpoch() < leaderEpoch) {
            // After the loss of the manifest, an earlier leader has written its own copy.
            // Replicas that have read that copy accept only a higher revision.
            long revision = Math.max(remembered.getRevision(), before.getRevision());
            return replace(
                    remembered.toBuilder().setRevision(revision), found.get().version());
        }
        Manifest.Builder claimed = before.toBuilder().setLeaderEpoch(leaderEpoch);
        return found.isPresent() ? replace(claimed, found.get().version()) : create(claimed, remembered);
    }

    /** A claim precedes every upload, so objects show that a manifest is lost. A new one would make them orphans, which are deleted. */
    private CompletableFuture<Bucket.Stored<Manifest>> create(Manifest.Builder first, Manifest remembered) {
        return hasData().thenCompose(uploaded -> {
            if (uploaded && remembered.getExtentsCount() > 0) {
                return replace(remembered.toBuilder(), null);
            }
            if (uploaded) {
                throw StoreFailures.lost("the store has its objects, but not " + folder() + MANIFEST
                        + "; bring that back, or to discard the uploaded records, delete " + key(""));
            }
            return replace(first, null);
        });
    }

    /** Ignores the files that other programs leave, such as {@code .nfs0001}. */
    CompletableFuture<Boolean> hasData() {
        return bucket.list(key(""), ObjectName.before(0), 10)
                .thenApply(names ->
                        names.stream().anyMatch(name -> ObjectName.parse(name).isPresent()));
    }

    String newName(long startOffset, long endOffset, int leaderEpoch) {
        return new ObjectName(startOffset, endOffset, leaderEpoch)
                .text(bucket.storage().random());
    }

    CompletableFuture<ByteBuffer> fetch(Extent extent) {
        return bucket.fetch(key(extent.getObject()), extent);
    }

    /** The block with the offset; empty if the manifest ends before it. */
    CompletableFuture<Optional<Extent>> blockAt(Manifest manifest, long offset) {
        return first(manifest.getExtentsList(), offset, any -> true);
    }

    /** The first block that ends after the offset and is wanted. A page must be wanted if any of its extents is. */
    CompletableFuture<Optional<Extent>> first(List<Extent> extents, long offset, Predicate<Extent> wanted) {
        Optional<Extent> found = extents.stream()
                .filter(extent -> extent.getEndOffset() > offset && wanted.test(extent))
                .findFirst();
        if (found.isEmpty() || found.get().getLevel() == 0) {
            return CompletableFuture.completedFuture(found);
        }
        return children(found.get())
                .thenCompose(children -> first(children, offset, wanted))
                .thenCompose(block -> block.isPresent()
                        ? CompletableFuture.completedFuture(block)
                        : first(extents, found.get().getEndOffset(), wanted));
    }

    /** The pages and the block that hold the offset, the block last. */
    CompletableFuture<List<Extent>> path(List<Extent> extents, long offset) {
        List<Extent> found = extents.stream()
                .filter(extent -> extent.getEndOffset() > offset)
                .limit(1)
                .toList();
        if (found.isEmpty() || found.get(0).getLevel() == 0) {
            return CompletableFuture.completedFuture(found);
        }
        return children(found.get(0))
                .thenCompose(children -> path(children, offset))
                .thenApply(
                        below -> Stream.concat(found.stream(), below.stream()).toList());
    }

    private CompletableFuture<List<Extent>> children(Extent page) {
        return fetch(page).thenApply(content -> children(page, content));
    }

    List<Extent> children(Extent page, ByteBuffer content) {
        try {
            return Page.parseFrom(content.duplicate()).getExtentsList();
        } catch (InvalidProtocolBufferException malformed) {
            throw new LograftException(ErrorCode.NOT_READY, key(page.getObject()) + " is not a page", malformed);
        }
    }

    /**
     * Copies some of the objects that another bucket's manifest has from this offset on.
     *
     * @return the offset up to which they are copied then
     */
    public CompletableFuture<Long> copySome(PartitionObjects from, Manifest manifest, long offset) {
        Set<String> names = new LinkedHashSet<>();
        AtomicLong next = new AtomicLong(offset);
        return LoopFutures.repeat(
                        bucket.loop(),
                        () -> from.path(manifest.getExtentsList(), next.get()).thenApply(path -> {
                            // An object that begins earlier has been copied. No block may be skipped, because a page
                            // can lie within one object.
                            path.stream()
                                    .filter(extent ->
                                            offset == manifest.getStartOffset() || objectStart(extent) >= offset)
                                    .map(Extent::getObject)
                                    .forEach(names::add);
                            next.set(
                                    path.isEmpty()
                                            ? manifest.getEndOffset()
                                            : path.get(path.size() - 1).getEndOffset());
                            return next.get() < manifest.getEndOffset() && names.size() < COPIES_AT_ONCE;
                        }))
                .thenCompose(listed -> LoopFutures.allDone(names.stream()
                        .map(name -> bucket.copy(from.bucket, key(name)))
                        .toList()))
                .thenApply(copied -> next.get());
    }

    private long objectStart(Extent extent) {
        return extent.getLevel() > 0
                ? extent.getStartOffset()
                : ObjectName.parse(extent.getObject())
                        .orElseThrow(() -> StoreFailures.notReady("the manifest of " + id + " is malformed"))
                        .startOffset();
    }
}
