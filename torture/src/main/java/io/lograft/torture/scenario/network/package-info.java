/** Scenarios that partition or degrade the network. */
package io.lograft.torture.scenario.network;
