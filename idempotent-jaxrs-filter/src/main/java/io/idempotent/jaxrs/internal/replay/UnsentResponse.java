// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.jaxrs.internal.replay;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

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
        return causes.isEmpty() ? explainByEntity(possible) : String.join(". ", causes);
    }

    /** A stored result needs no draft, because the writer writes it again for each retry. */
    private boolean preventsDraft(ClassifiedProvider code) {
        return code.isBodyWriter() && !facts.policy().storesResults() && !EntityWriter.isOfRuntime(code.type());
    }

    /** Asks the questions by which {@link ResultRenderer} decides that the filters need a deserialized entity. */
    private String explainByEntity(List<ClassifiedProvider> possible) {
        List<ClassifiedProvider> inspecting = findFilters(Trait.INSPECTS_ENTITY);
        if (!inspecting.isEmpty()) {
            return "A filter needs its entity, which is a stream or cannot be deserialized: " + listNames(inspecting);
        }
        List<ClassifiedProvider> stateful = findFilters(Trait.READS_STATE);
        List<ClassifiedProvider> statefulSerializers = possible.stream()
                .filter(code -> code.has(Trait.READS_STATE) && !stateful.contains(code))
                .toList();
        if (!stateful.isEmpty() && !statefulSerializers.isEmpty()) {
            return "Its entity is a stream or cannot be deserialized. A replay needs a copy of it, because a filter that"
                    + " reads state, such as a bean, could control a serializer that also does. The filters are "
                    + listNames(stateful) + ", and the serializers are " + listNames(statefulSerializers)
                    + ". Return a class that can be deserialized, or keep those filters off this method";
        }
        // After a restart, the serializers that the entity's class names are not known yet.
        List<ClassifiedProvider> suspects = Stream.concat(
                        stateful.stream(), findFilters(Trait.REPLACES_ENTITY).stream())
                .toList();
        return listCausesInEntity()
                + (suspects.isEmpty()
                        ? ""
                        : ". Or it cannot be deserialized for these filters: " + listNames(suspects));
    }

    /** A stored result reaches the filters as an object, so no filter prevents its replay. */
    private List<ClassifiedProvider> findFilters(Trait trait) {
        return facts.endpoint()
                .chain()
                .filters()
                .filter(filter -> filter.has(trait) && !facts.policy().storesResults())
                .toList();
    }

    private String listCausesInEntity() {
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
