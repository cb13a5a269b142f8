// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.it.scenarios.callers;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.transaction.Transactional;
import jakarta.transaction.Transactional.TxType;

import io.idempotent.Durability;
import io.idempotent.Idempotent;
import io.idempotent.Recovery;

/** The idempotent methods of a CDI bean. */
@ApplicationScoped
public class Methods {
    @Inject
    Calls calls;

    @Inject
    Postings postings;

    @Transactional(rollbackOn = Exception.class)
    @Idempotent(name = "callers-required", key = "#{event}")
    public String required(String event) throws Exception {
        calls.book(event);
        return "booked";
    }

    @Transactional(rollbackOn = Exception.class)
    @Idempotent(name = "callers-claimed", key = "#{event}", durability = Durability.CLAIMED)
    public void claimed(String event) throws Exception {
        calls.book(event);
    }

    @Transactional(value = TxType.REQUIRES_NEW, rollbackOn = Exception.class)
    @Idempotent(name = "callers-requires-new", key = "#{event}")
    public String requiresNew(String event) throws Exception {
        calls.book(event);
        return "booked";
    }

    @Transactional(TxType.NOT_SUPPORTED)
    @Idempotent(name = "callers-not-supported", key = "#{event}", recovery = Recovery.RETRY)
    public String notSupported(String event) throws Exception {
        calls.book(event);
        return "booked";
    }

    @Transactional(rollbackOn = Exception.class)
    @Idempotent(name = "callers-further", key = "#{event}")
    public String further(String event) throws Exception {
        postings.write(event, false);
        return "booked";
    }
}
