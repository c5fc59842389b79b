package io.lograft.schema.model;

/** How a text and its references are understood. */
public enum Reading {
    /** As the language's specification says. */
    CURRENT,

    /** As by release 0.2.0, whose schemas must stay readable and keep their IDs. */
    FORMER
}
