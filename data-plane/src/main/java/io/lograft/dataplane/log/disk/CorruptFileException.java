package io.lograft.dataplane.log.disk;

import java.io.IOException;
import java.nio.file.Path;

/** A file's content is not what was written: a checksum, a length or an order does not hold. */
public final class CorruptFileException extends IOException {
    private static final long serialVersionUID = 1L;

    public CorruptFileException(Path file, long position, String why) {
        super(file + " is damaged at byte " + position + ": " + why);
    }
}
