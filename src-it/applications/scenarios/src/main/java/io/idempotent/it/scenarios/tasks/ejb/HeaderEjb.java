// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.it.scenarios.tasks.ejb;

import jakarta.ejb.Stateless;
import jakarta.ws.rs.Path;

import io.idempotent.Idempotent;
import io.idempotent.KeyType;
import io.idempotent.WhenInProgress;
import io.idempotent.it.scenarios.tasks.TaskResource;

/** Serves the tasks as an EJB, with the key type {@code HEADER}. */
@Path("tasks/EJB/HEADER")
@Stateless
@Idempotent(type = KeyType.HEADER, whenInProgress = WhenInProgress.WAIT, waitLimit = TaskResource.WAIT_LIMIT)
public class HeaderEjb extends TaskResource {}
