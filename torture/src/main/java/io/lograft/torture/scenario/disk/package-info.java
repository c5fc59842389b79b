/** Scenarios with failed, full, corrupt or replaced disks. */
package io.lograft.torture.scenario.disk;
