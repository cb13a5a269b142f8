// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package shop;

import javax.sql.DataSource;

import jakarta.annotation.Priority;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.inject.Alternative;
import jakarta.enterprise.inject.Instance;
import jakarta.enterprise.inject.literal.NamedLiteral;
import jakarta.inject.Inject;

import io.helidon.integrations.cdi.jpa.PersistenceUnitInfoBean.DataSourceProvider;

/** Gives JPA the application's Agroal pool as it is. Helidon would enlist each connection a second time, which fails. */
@Alternative
@Priority(1)
@ApplicationScoped
public class HelidonJpaPool implements DataSourceProvider {
    @Inject
    Instance<DataSource> pools;

    @Override
    public DataSource getDataSource(boolean isJta, boolean usesDefault, String name) {
        if (!isJta) {
            return null;
        }
        // Of several pools, the persistence unit chooses one by its @Named value.
        return pools.isAmbiguous() ? pools.select(NamedLiteral.of(name)).get() : pools.get();
    }
}
