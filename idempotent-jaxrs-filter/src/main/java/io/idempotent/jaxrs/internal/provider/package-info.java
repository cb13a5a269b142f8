// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
/**
 * Classifies the application's providers and serializers as repeatable or opaque. A repeatable provider hides the same
 * response data from the client whether or not the resource method has run. An opaque provider might not, so it could
 * reveal data in a replay, for which the method does not run. Resource methods themselves are not analysed here.
 *
 * <p>Each resource method has a {@code ProviderChain}, which asks the application's {@code Classifier} about each
 * provider. The classifier builds a {@code CallGraph} from the class files, lets {@code ProviderCode} judge it, and
 * caches the result as a {@code ClassifiedProvider}. {@code EntityGraph} finds the classes inside an entity, whose
 * getters are classified in the same way.
 */
@NullMarked
package io.idempotent.jaxrs.internal.provider;

import org.jspecify.annotations.NullMarked;
