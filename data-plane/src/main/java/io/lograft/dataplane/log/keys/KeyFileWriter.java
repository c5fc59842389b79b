package io.lograft.dataplane.log.keys;

import io.lograft.base.Disk;
import io.lograft.base.DiskFile;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Writes the entries of a {@link KeyFile} in order. It holds the file open only for one {@link #step}. Blocks; used by one thread at a time. */
public final class KeyFileWriter {
    /** Calls {@link #add}, and returns whether that was the last entry. */
    public interface Step {
        boolean run() throws IOException;
    }

    private final Disk disk;
    private final KeyFile target;
    private final ByteBuffer page = ByteBuffer.allocate(KeyFile.PAGE_BYTES);
    private @Nullable DiskFile file;
    private long entries;

    public KeyFileWriter(Disk disk, KeyFile target) {
        this.disk = disk;
        this.target = target;
    }

    /** Returns the file once it is complete. Its header is written last. */
    public @Nullable KeyFile step(boolean sync, Step step) throws IOException {
        try (DiskFile open = disk.open(target.path(), entries == 0)) {
            file = open;
            if (open.size() == 0) {
                open.write(ByteBuffer.allocate(KeyFile.PAGE_BYTES), 0);
            }
            KeyFile complete = step.run() ? target.withEntries(entries) : null;
            if (complete != null) {
                writePage();
                open.write(complete.header(), 0);
            }
            if (sync) {
                open.force();
            }
            return complete;
        }
    }

    void add(long hash, long offset) throws IOException {
        page.putLong(hash).putLong(offset);
        if (++entries % KeyFile.PAGE_ENTRIES == 0) {
            writePage();
        }
    }

    private void writePage() throws IOException {
        if (page.position() > 0) {
            long number = (entries - 1) / KeyFile.PAGE_ENTRIES;
            page.putInt(KeyFile.PAGE_BYTES - Integer.BYTES, target.checksum(number, page));
            Objects.requireNonNull(file).write(page.clear(), KeyFile.positionOf(number));
            page.clear();
        }
    }
}
