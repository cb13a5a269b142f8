// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.jaxrs.internal.replay;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

import io.idempotent.jaxrs.internal.provider.ClassifiedProvider;
import io.idempotent.jaxrs.internal.provider.ClassifiedProvider.Trait;
import io.idempotent.jaxrs.internal.provider.ProviderChain;

/**
 * Explains for IDEMPOTENT-482 why a response that was never sent cannot be rebuilt. The record does not have the cause,
 * so the explanation comes from the providers that apply to the retry.
 */
record UnsentResponse(RequestFacts facts) {
    String explain() {
        ProviderChain chain = facts.endpoint().chain();
        List<ClassifiedProvider> possible =
                chain.findPossibleCode(facts.renderer().types().apply(StoredResponse.Entity.OBJECT));
        List<ClassifiedProvider> ownWriters =
                possible.stream().filter(this::preventsDraft).toList();
        List<ClassifiedProvider> opaque = possible.stream()
                .filter(code -> code.has(Trait.OPAQUE) && !preventsDraft(code))
                .toList();
        List<String> causes = new ArrayList<>();
        if (!ownWriters.isEmpty()) {
            causes.add("The commit cannot store a stream, or a body that your own MessageBodyWriter writes: "
                    + listNames(ownWriters)
                    + ". Return a string or bytes instead, or let the runtime write JSON or XML");
        }
        // This call also logs warning 480, unless this node has done so.
        if (chain.isOpaque(opaque)) {
            causes.add("An opaque provider could have hidden a part of it. Declare the providers that warning 480 names"
                    + " repeatable, if they do not depend on the method: " + listNames(opaque));
        }
        return causes.isEmpty() ? explainByEntity() : String.join(". ", causes);
    }

    /** A stored result needs no draft, because the writer writes it again for each retry. */
    private boolean preventsDraft(ClassifiedProvider code) {
        return code.isBodyWriter() && !facts.policy().storesResults() && !EntityWriter.isOfRuntime(code.type());
    }

    private String explainByEntity() {
        if (!facts.policy().storesResults() && facts.endpoint().chain().hasFilter(Trait.INSPECTS_ENTITY)) {
            return "A filter needs its entity, which is a stream or cannot be deserialized";
        }
        // A Response can name a content type that the request does not show.
        boolean hasOwnWriter = facts.endpoint().chain().writers().anyMatch(this::preventsDraft);
        return "Its entity "
                + (facts.policy().storesResults()
                        ? "cannot be read back from JSON"
                        : "is or contains a stream or your own collection class, has a JAXB callback")
                + (hasOwnWriter ? ", needs your own MessageBodyWriter" : "")
                + ", or has a getter, serializer, XmlAdapter or view that may depend on the method";
    }

    private static String listNames(List<ClassifiedProvider> providers) {
        return providers.stream().map(ClassifiedProvider::name).distinct().collect(Collectors.joining(", "));
    }
}
