package io.lograft.dataplane.log.store;

import io.lograft.base.EventLoop;
import io.lograft.dataplane.log.checkpoint.CheckpointRecord;
import io.lograft.dataplane.log.disk.DiskJobs;
import io.lograft.dataplane.log.disk.ParallelJobs;
import io.lograft.dataplane.log.segment.ActiveSegment;
import io.lograft.dataplane.log.segment.LogFiles;
import java.io.IOException;
import java.nio.file.FileAlreadyExistsException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Consumer;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Creates new logs in batches. Their files are created and synced in parallel, and a batch shares one sync of the data directory
 * and one of the checkpoint. Owned by the disk's I/O loop.
 */
@NullMarked
final class FirstSegments {
    static final int BATCH_MAX = 256;

    /** Half of a disk's flushers, so that syncs of appends continue. */
    private static final int PARALLELISM = 4;

    private final DiskContext context;
    private final EventLoop io;
    private final ArrayDeque<Creation> urgent = new ArrayDeque<>();
    private final ArrayDeque<Creation> waiting = new ArrayDeque<>();
    private boolean running;

    /**
     * A log to create.
     *
     * @param urgent whether it goes before those that are not
     * @param registration its first records in the checkpoint
     * @param opened gets the segment once it and the registration are durable
     * @param alone does the same without a batch, whatever a failed attempt has left
     */
    record NewLog(
            LogFiles files,
            long offset,
            boolean urgent,
            List<CheckpointRecord> registration,
            Consumer<ActiveSegment> opened,
            DiskJobs.Job alone) {}

    private static final class Creation {
        final NewLog log;
        final Runnable resume;

        @Nullable
        ActiveSegment segment;

        Creation(NewLog log, Runnable resume) {
            this.log = log;
            this.resume = resume;
        }
    }

    FirstSegments(DiskContext context, EventLoop io) {
        this.context = context;
        this.io = io;
    }

    /** From any thread. */
    void create(NewLog log) {
        context.jobs().submitAsync(log.files().id(), what(log), resume -> {
            (log.urgent() ? urgent : waiting).add(new Creation(log, resume));
            if (!running) {
                running = true;
                io.execute(this::beginBatch);
            }
        });
    }

    private static String what(NewLog log) {
        return "creating a log in " + log.files().directory();
    }

    private void beginBatch() {
        List<Creation> batch = new ArrayList<>();
        for (ArrayDeque<Creation> queue : List.of(urgent, waiting)) {
            while (batch.size() < BATCH_MAX && !queue.isEmpty()) {
                batch.add(queue.remove());
            }
        }
        running = !batch.isEmpty() && !context.outcome().isFailed();
        if (running) {
            new ParallelJobs<>(io, context.flushers(), batch, this::createFiles, failed -> syncFiles(batch, failed))
                    .run(PARALLELISM);
        }
    }

    private void createFiles(Creation creation) throws IOException {
        LogFiles files = creation.log.files();
        if (files.hasDirectory()) {
            throw new FileAlreadyExistsException(files.directory().toString());
        }
        files.disk().createDirectory(files.directory());
        creation.segment = files.createUnsyncedSegment(creation.log.offset());
    }

    /** Only after all files exist, so that the first syncs write the file system's blocks for many of them. */
    private void syncFiles(List<Creation> batch, Map<Creation, IOException> notCreated) {
        ParallelJobs.Job<Creation> sync = creation -> {
            if (creation.segment != null) {
                creation.segment.file().force();
                creation.log.files().sync();
            }
        };
        new ParallelJobs<>(io, context.flushers(), batch, sync, failed -> {
                    failed.putAll(notCreated);
                    endBatch(batch, failed);
                })
                .run(PARALLELISM);
    }

    private void endBatch(List<Creation> batch, Map<Creation, IOException> failed) {
        try {
            register(batch.stream()
                    .filter(creation -> !failed.containsKey(creation))
                    .flatMap(creation -> creation.log.registration().stream())
                    .toList());
        } catch (IOException failure) {
            batch.forEach(creation -> failed.putIfAbsent(creation, failure));
        }
        for (Creation creation : batch) {
            IOException failure = failed.get(creation);
            if (failure == null && !context.outcome().isFailed()) {
                creation.log.opened().accept(Objects.requireNonNull(creation.segment));
            } else {
                abandon(creation, failure);
            }
            creation.resume.run();
        }
        beginBatch();
    }

    private void register(List<CheckpointRecord> records) throws IOException {
        if (!records.isEmpty() && !context.outcome().isFailed()) {
            context.disk().syncDirectory(context.directory());
            context.checkpoints().append(records);
        }
    }

    private void abandon(Creation creation, @Nullable IOException failure) {
        NewLog log = creation.log;
        ActiveSegment segment = creation.segment;
        if (segment != null) {
            context.jobs()
                    .submitEvenIfFailed(
                            "closing a segment", () -> segment.file().close());
        }
        if (failure instanceof FileAlreadyExistsException) {
            context.jobs().runNext(log.files().id(), what(log), log.alone());
        } else if (failure != null) {
            context.jobs().repeatAfter(log.files().id(), what(log), failure, log.alone());
        }
    }
}
