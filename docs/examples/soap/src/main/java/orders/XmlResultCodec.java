// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package orders;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.lang.reflect.Type;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.xml.bind.JAXB;
import jakarta.xml.bind.annotation.XmlType;

import io.idempotent.spi.ResultCodec;

/**
 * Stores generated classes as XML, because JSON-B restores neither a {@code JAXBElement} nor an {@code xsi:type}.
 *
 * <p>Without this bean, a call with such a result rolls back with {@code ResultNotStorableException}. The bean needs no
 * registration. It applies if the method's return type is a generated class, so return the response's wrapper class,
 * such as {@code PlaceResponse}, in place of a list or a base type.
 */
@ApplicationScoped
public class XmlResultCodec implements ResultCodec {
    private final ResultCodec json = ResultCodec.json();

    @Override
    public byte[] write(Object result, Type type) {
        if (!isXml(type)) {
            return json.write(result, type);
        }
        var out = new ByteArrayOutputStream();
        JAXB.marshal(result, out);
        return out.toByteArray();
    }

    @Override
    public Object read(byte[] content, Type type) {
        // A result that was stored before this codec was added is JSON, which never begins with '<'.
        return isXml(type) && content[0] == '<'
                ? JAXB.unmarshal(new ByteArrayInputStream(content), (Class<?>) type)
                : json.read(content, type);
    }

    private static boolean isXml(Type type) {
        return type instanceof Class<?> declared && declared.isAnnotationPresent(XmlType.class);
    }
}
