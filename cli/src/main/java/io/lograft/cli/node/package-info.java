/** The commands that start and stop nodes on this machine. */
package io.lograft.cli.node;
