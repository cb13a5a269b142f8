// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.it.ejb;

import java.util.concurrent.Future;

import jakarta.annotation.Resource;
import jakarta.ejb.AsyncResult;
import jakarta.ejb.Asynchronous;
import jakarta.ejb.SessionContext;
import jakarta.ejb.Stateless;
import jakarta.ejb.TransactionAttribute;
import jakarta.ejb.TransactionAttributeType;

/** Runs a step under each transaction attribute. */
@Stateless
public class Callee {
    @Resource
    SessionContext context;

    public void required(String order, Step step) throws Exception {
        step.run(order);
    }

    @TransactionAttribute(TransactionAttributeType.REQUIRES_NEW)
    public void requiresNew(String order, Step step) throws Exception {
        step.run(order);
    }

    @TransactionAttribute(TransactionAttributeType.MANDATORY)
    public void mandatory(String order, Step step) throws Exception {
        step.run(order);
    }

    @TransactionAttribute(TransactionAttributeType.SUPPORTS)
    public void supports(String order, Step step) throws Exception {
        step.run(order);
    }

    @TransactionAttribute(TransactionAttributeType.NOT_SUPPORTED)
    public void notSupported(String order, Step step) throws Exception {
        step.run(order);
    }

    @TransactionAttribute(TransactionAttributeType.NEVER)
    public void never(String order, Step step) throws Exception {
        step.run(order);
    }

    public void callThis(String order, Step step) throws Exception {
        requiresNew(order, step);
    }

    public void callBusinessObject(String order, Step step) throws Exception {
        context.getBusinessObject(Callee.class).requiresNew(order, step);
    }

    @TransactionAttribute(TransactionAttributeType.REQUIRES_NEW)
    public void rollBackAlone(String order, Step step) throws Exception {
        rollBack(order, step);
    }

    public void rollBack(String order, Step step) throws Exception {
        step.run(order);
        context.setRollbackOnly();
    }

    @Asynchronous
    public Future<String> start(String order, Step step) throws Exception {
        step.run(order);
        return new AsyncResult<>(order);
    }
}
