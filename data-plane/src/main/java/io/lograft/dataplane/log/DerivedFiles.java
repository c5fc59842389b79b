package io.lograft.dataplane.log;

import io.lograft.base.Disk;
import io.lograft.base.Rng;
import io.lograft.base.WorkerPool;
import java.nio.file.Path;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.NullMarked;

/**
 * Where to keep files that can be rebuilt from a log. They are deleted with the replica.
 *
 * @param directory the replica's, which exists once the log has records
 * @param workers for all access to the disk
 * @param hasSpace false while the disk is below its reserve
 */
@NullMarked
public record DerivedFiles(Disk disk, Path directory, WorkerPool workers, Rng rng, BooleanSupplier hasSpace) {}
