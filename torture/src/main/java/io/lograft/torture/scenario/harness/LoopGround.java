package io.lograft.torture.scenario.harness;

import io.lograft.testkit.cluster.LocalCluster;
import io.lograft.torture.cluster.LoopDisk;
import io.lograft.torture.cluster.UnsupportedMachineException;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** A disk for each node of a cluster that is about to be made; removed when closed. */
public final class LoopGround implements Closeable {
    private final List<LoopDisk> disks = new ArrayList<>();

    private final Closeable shared;

    /** For a process that is told to end: mounted, the disks would be in everybody's way. */
    private final Thread lastResort;

    private LoopGround(Path directory) throws IOException {
        this.shared = LoopDisk.share(directory);
        this.lastResort = new Thread(() -> LoopDisk.abandon(directory), "end-of-disks");
        Runtime.getRuntime().addShutdownHook(lastResort);
    }

    /** One for all that a node has. */
    public static LoopGround make(Stage stage, long bytes) throws IOException {
        return make(stage, Bench.NODES, bytes, List.of(""));
    }

    /** One for each of these directories below a node's data. */
    public static LoopGround make(Stage stage, int nodes, long bytes, List<String> names) throws IOException {
        String obstacle = LoopDisk.obstacle();
        if (obstacle != null) {
            throw new UnsupportedMachineException("the scenario cannot be performed here: " + obstacle);
        }
        LoopGround ground = new LoopGround(stage.directory());
        try {
            for (int id = 1; id <= nodes; id++) {
                for (String name : names) {
                    LoopDisk disk = new LoopDisk(
                            LocalCluster.dataDirectory(stage.directory(), id).resolve(name));
                    disk.make(bytes);
                    ground.disks.add(disk);
                }
            }
            return ground;
        } catch (IOException e) {
            ground.close();
            throw e;
        }
    }

    @Override
    public void close() throws IOException {
        for (LoopDisk disk : disks) {
            disk.remove();
        }
        shared.close();
        Runtime.getRuntime().removeShutdownHook(lastResort);
    }
}
