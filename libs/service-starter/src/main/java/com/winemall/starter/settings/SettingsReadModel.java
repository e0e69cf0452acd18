package com.winemall.starter.settings;

import com.winemall.settings.CurrentSettings;
import com.winemall.settings.InitialSettings;
import com.winemall.settings.SavedSettings;
import com.winemall.settings.ShopSettings;
import com.winemall.starter.LoadedAtStart;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.core.env.Environment;
import org.springframework.jdbc.core.simple.JdbcClient;

/// A read model that keeps the last published settings in the service's database and in memory, so
/// the service needs neither their owner nor Kafka to work or to start. Only one instance receives
/// a change, and all instances therefore poll for a newer row every second. This class is
/// thread-safe.
public class SettingsReadModel extends LoadedAtStart implements CurrentSettings {

    private static final Logger log = LoggerFactory.getLogger(SettingsReadModel.class);

    private final JdbcClient jdbc;
    private final ShopSettings initial;
    private final AtomicReference<Snapshot> current;

    SettingsReadModel(JdbcClient jdbc, Environment environment) {
        this.jdbc = jdbc;
        this.initial = InitialSettings.of(environment);
        this.current = new AtomicReference<>(new Snapshot(initial, null));
    }

    @Override
    public ShopSettings get() {
        return current.get().settings();
    }

    /// Returns the settings that a published document puts in force.
    ///
    /// @param document the JSON of [SavedSettings]
    public ShopSettings read(String document) {
        return SavedSettings.read(document, initial);
    }

    /// Returns the stored document, which may be newer than the settings in force. It is empty
    /// until the first change.
    public Optional<String> stored() {
        return jdbc.sql("select document from shop_settings").query(String.class).optional();
    }

    /// Stores a document in the caller's transaction, unless a newer one is stored. It takes effect
    /// with the next [#refresh].
    ///
    /// @param document the JSON of [SavedSettings]
    /// @throws tools.jackson.core.JacksonException if the document is malformed
    public void store(String document) {
        jdbc.sql(
                        """
                        insert into shop_settings (version, document) values (:version, :document)
                        on conflict (id) do update
                        set version = excluded.version, document = excluded.document
                        where shop_settings.version < excluded.version
                        """)
                .param("version", read(document).version())
                .param("document", document)
                .update();
    }

    /// Applies the stored document if it is newer. Call it outside a transaction.
    public void refresh() {
        jdbc.sql("select document from shop_settings where version > :version")
                .param("version", get().version())
                .query(String.class)
                .optional()
                .ifPresent(this::apply);
    }

    private void apply(String document) {
        var next = new Snapshot(read(document), document);
        current.updateAndGet(it -> it.settings().version() < next.settings().version() ? next : it);
        log.atInfo().addKeyValue("version", next.settings().version()).log("shop settings applied");
    }

    /// Returns the document in force if it is newer than this version.
    Optional<String> documentAfter(long version) {
        var snapshot = current.get();
        return Optional.ofNullable(snapshot.document())
                .filter(_ -> snapshot.settings().version() > version);
    }

    @Override
    protected void load() {
        refresh();
    }

    /// Starts before consumers, scheduled tasks and the web server, so none of them works with
    /// defaults that the merchant has replaced.
    @Override
    public int getPhase() {
        return Integer.MIN_VALUE;
    }

    /// @param document the settings JSON; null while the defaults apply
    private record Snapshot(ShopSettings settings, @Nullable String document) {}
}
