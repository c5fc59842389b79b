/** What the scenarios add to the test kit's clusters: faults of disks, clocks and limits, views of the nodes, and further processes. */
package io.lograft.torture.cluster;
