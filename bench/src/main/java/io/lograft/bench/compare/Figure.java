package io.lograft.bench.compare;

import org.jspecify.annotations.NullMarked;

/** A quantity measured in a slice or a round. Sizes count record values only, before compression. The titles are stored in results files. */
@NullMarked
enum Figure {
    RECORDS("records/s"),
    TRANSACTIONS("transactions/s"),
    MIB("MiB/s"),
    MIB_WITH_WRITE_BACK("MiB/s with write-back"),
    P50("p50 ms"),
    P99("p99 ms"),
    P999("p99.9 ms"),
    NODE_CPU("node CPU s/GiB"),
    NODE_CPU_WITH_WRITE_BACK("node CPU s/GiB with write-back"),
    SYSTEM_CPU("system CPU s/GiB"),
    UTILIZATION("machine utilization, %"),
    SYNCS("log syncs/GiB"),
    SYNC_SIZE("KiB per sync"),
    NODE_CPU_EACH("node CPU ms each"),
    SYSTEM_CPU_EACH("system CPU ms each"),
    SYNCS_EACH("log syncs each"),
    WRITE_BACK("write-back s"),
    WRITE_BACK_CPU("write-back CPU s"),
    COLD_READ("cold read MiB/s"),
    DISK_READ("disk read MiB/s"),
    RSS("RSS MiB"),
    CREATION("creation s"),
    IDLE_CPU("idle CPU, cores"),
    GAP("gap s"),
    PAUSE("longest pause ms"),
    PAUSE_BEFORE("longest pause before the fault, ms");

    private final String title;

    Figure(String title) {
        this.title = title;
    }

    String title() {
        return title;
    }
}
