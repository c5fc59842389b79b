package io.lograft.broker.request;

import io.lograft.base.ErrorCode;

/** Why the chain does not let a request, or a part of it, execute. */
public record Refusal(ErrorCode code, String message) {}
