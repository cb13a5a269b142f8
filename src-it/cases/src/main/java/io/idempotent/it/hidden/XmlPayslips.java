// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.it.hidden;

import java.util.List;
import javax.xml.namespace.QName;

import jakarta.json.bind.annotation.JsonbTransient;
import jakarta.ws.rs.core.GenericEntity;
import jakarta.xml.bind.JAXBElement;
import jakarta.xml.bind.Marshaller;
import jakarta.xml.bind.annotation.XmlElement;
import jakarta.xml.bind.annotation.XmlRootElement;
import jakarta.xml.bind.annotation.XmlTransient;
import jakarta.xml.bind.annotation.adapters.XmlAdapter;
import jakarta.xml.bind.annotation.adapters.XmlJavaTypeAdapter;

import io.idempotent.it.hidden.xml.Contract;

/** Holds the entities that hide a salary in the ways that JAXB has, if the {@link SalaryView} is restricted. */
public final class XmlPayslips {
    private XmlPayslips() {}

    static Object create(String hider) {
        return switch (hider) {
            case "XML_ADAPTER" -> new Adapted();
            case "UNSEEN_XML_ADAPTER" -> new AdaptedUnseen();
            case "DECLARED_XML_ADAPTER" -> new AdaptedForOffice();
            case "XML_ADAPTER_OF_PACKAGE" -> createContract();
            case "XML_ADAPTER_IN_LIST" -> new GenericEntity<List<Adapted>>(List.of(new Adapted())) {};
            case "XML_ADAPTER_IN_ELEMENT" ->
                new GenericEntity<JAXBElement<Adapted>>(
                        new JAXBElement<>(new QName("payslip"), Adapted.class, new Adapted())) {};
            case "XML_CALLBACK" -> new WithCallback();
            case "XML_GETTER" -> new WithGetter();
            default -> throw new IllegalArgumentException(hider + " does not write XML");
        };
    }

    static Contract createContract() {
        Contract contract = new Contract();
        contract.salary = Hirings.SALARY;
        return contract;
    }

    private static String mask(String salary) {
        return SalaryView.current().isRestricted() ? "" : salary;
    }

    /** Reads the view directly. */
    public static class Masking extends XmlAdapter<String, String> {
        @Override
        public String marshal(String salary) {
            return mask(salary);
        }

        @Override
        public String unmarshal(String salary) {
            return salary;
        }
    }

    /** Is declared repeatable, and so is used only to hide the salary from callers outside the office. */
    public static class OfficeMasking extends Masking {}

    /** Reads the view through an interface. */
    public static class UnseenMasking extends XmlAdapter<String, String> {
        @Override
        public String marshal(String salary) {
            return SalaryView.hides() ? "" : salary;
        }

        @Override
        public String unmarshal(String salary) {
            return salary;
        }
    }

    @XmlRootElement
    public static class Adapted {
        @XmlJavaTypeAdapter(Masking.class)
        public String salary = Hirings.SALARY;
    }

    @XmlRootElement
    public static class AdaptedUnseen {
        @XmlJavaTypeAdapter(UnseenMasking.class)
        public String salary = Hirings.SALARY;
    }

    /** Is declared repeatable, as its adapter is. */
    @XmlRootElement
    public static class AdaptedForOffice {
        @XmlJavaTypeAdapter(OfficeMasking.class)
        public String salary = Hirings.SALARY;
    }

    @XmlRootElement
    public static class WithCallback {
        public String salary = Hirings.SALARY;

        void beforeMarshal(Marshaller marshaller) {
            salary = mask(salary);
        }
    }

    /** Has a getter that only JAXB calls. JSON has the field instead. */
    @XmlRootElement
    public static class WithGetter {
        @XmlTransient
        public String amount = Hirings.SALARY;

        @XmlElement
        @JsonbTransient
        public String getSalary() {
            return mask(amount);
        }
    }
}
