/** Operational procedures under load: restarts, upgrades, reassignment and quorum changes. */
package io.lograft.torture.scenario.operation;
