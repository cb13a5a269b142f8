// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.cdi.runtime;

import java.lang.StackWalker.StackFrame;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.ThreadFactory;
import java.util.stream.Stream;

import io.idempotent.internal.support.background.Background;
import io.idempotent.internal.support.settings.ServerLookup;

/**
 * Describes why a server captures a thread's context. Jakarta Concurrency does not report that, so the calling thread's
 * stack is searched for the method of the API that has been called.
 */
enum TaskPurpose {
    /** The task does a part of its creator's work, as one that is submitted to an executor does. */
    WORK_OF_CALLER,

    /** The task is scheduled, is a batch job, or is any thread of a factory. It can work for many users later. */
    JOB,

    /** The task is the library's own, which knows the caller of its call already. */
    WORK_OF_LIBRARY;

    private static final StackWalker STACK = StackWalker.getInstance(StackWalker.Option.RETAIN_CLASS_REFERENCE);
    private static final Set<String> SCHEDULING = Set.of("schedule", "scheduleAtFixedRate", "scheduleWithFixedDelay");
    private static final Set<String> SUBMITTING =
            Set.of("execute", "submit", "invokeAll", "invokeAny", "runAsync", "supplyAsync");
    private static final Optional<Class<?>> BATCH = ServerLookup.findClass("jakarta.batch.operations.JobOperator");

    static TaskPurpose ofCallingThread() {
        List<StackFrame> frames = STACK.walk(Stream::toList);
        if (frames.stream().anyMatch(frame -> frame.getDeclaringClass().getNestHost() == Background.class)) {
            return WORK_OF_LIBRARY;
        }
        return isScheduling(frames) || frames.stream().anyMatch(TaskPurpose::startsJobs) ? JOB : WORK_OF_CALLER;
    }

    /** The outermost call decides, because a scheduler implements {@code submit} by scheduling without a delay. */
    private static boolean isScheduling(List<StackFrame> innermostFirst) {
        return innermostFirst.reversed().stream()
                .filter(frame -> ExecutorService.class.isAssignableFrom(frame.getDeclaringClass()))
                .map(StackFrame::getMethodName)
                .filter(method -> SCHEDULING.contains(method) || SUBMITTING.contains(method))
                .findFirst()
                .filter(SCHEDULING::contains)
                .isPresent();
    }

    private static boolean startsJobs(StackFrame frame) {
        Class<?> type = frame.getDeclaringClass();
        return switch (frame.getMethodName()) {
            case "<init>", "newThread" -> ThreadFactory.class.isAssignableFrom(type);
            case "start", "restart" ->
                BATCH.filter(operator -> operator.isAssignableFrom(type)).isPresent();
            default -> false;
        };
    }
}
