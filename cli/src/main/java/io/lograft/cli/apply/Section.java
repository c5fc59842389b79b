package io.lograft.cli.apply;

/** The kinds of things that a cluster file lists. The constants are its keys. */
enum Section {
    settings,
    topics,
    users,
    acls,
    quotas,
    registry,
    schemas
}
