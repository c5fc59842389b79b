package io.lograft.dataplane.log.keys;

import io.lograft.base.Disk;
import java.io.IOException;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Merges consecutive {@link KeyFile}s into one, in steps between which no file is open. Blocks; used by one thread at a time. */
public final class KeyFileMerge {
    /** A file is merged with the later ones once they have this many times its entries. */
    private static final int GROWTH = 3;

    /** 4 MiB, so that a step's sync does not hold up the log's. */
    private static final int STEP_ENTRIES = 256 << 10;

    private static final int INPUTS_MAX = 16;

    private final Disk disk;
    private final KeyFile target;
    private final KeyFileWriter writer;
    private final List<KeyFileReader> inputs;
    private final long[] positions;

    /** Entries below the target's start offset are left out. */
    public KeyFileMerge(Disk disk, List<KeyFile> sources, KeyFile target) {
        this.disk = disk;
        this.target = target;
        this.writer = new KeyFileWriter(disk, target);
        this.inputs =
                sources.stream().map(source -> new KeyFileReader(disk, source)).toList();
        this.positions = new long[sources.size()];
    }

    /** Which of these files to merge, if any. The number of files then stays logarithmic in the number of entries. */
    public static List<KeyFile> choose(List<KeyFile> files) {
        int first = files.size();
        long later = 0;
        for (int i = files.size() - 1; i >= 0; i--) {
            long weight = files.get(i).entries() + 1;
            first = later >= GROWTH * weight ? i : first;
            later += weight;
        }
        return List.copyOf(files.subList(first, Math.min(files.size(), first + INPUTS_MAX)));
    }

    /** Returns the file once it is complete and durable, so that its sources can be deleted. */
    public @Nullable KeyFile step() throws IOException {
        try {
            KeyFile complete = writer.step(true, this::copy);
            if (complete != null) {
                disk.syncDirectory(Objects.requireNonNull(target.path().getParent()));
            }
            return complete;
        } finally {
            for (KeyFileReader input : inputs) {
                input.close();
            }
        }
    }

    private boolean copy() throws IOException {
        long[] hashes = new long[positions.length];
        for (int i = 0; i < hashes.length; i++) {
            hashes[i] = nextHash(i);
        }
        for (int copied = 0; copied < STEP_ENTRIES; copied++) {
            // Of equal hashes, the earlier file has the lower offset.
            int least = 0;
            for (int i = 1; i < hashes.length; i++) {
                least = hashes[i] < hashes[least] ? i : least;
            }
            if (hashes[least] == Long.MAX_VALUE) {
                return true;
            }
            long offset = inputs.get(least).offset(positions[least]++);
            if (offset >= target.startOffset()) {
                writer.add(hashes[least], offset);
            }
            hashes[least] = nextHash(least);
        }
        return false;
    }

    private long nextHash(int input) throws IOException {
        KeyFileReader reader = inputs.get(input);
        return positions[input] < reader.entries() ? reader.hash(positions[input]) : Long.MAX_VALUE;
    }
}
