package com.winemall.starter.settings;

import com.winemall.starter.jobs.PollingJob;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicBoolean;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.dao.DataAccessException;

/// Refreshes the [SettingsReadModel] when any instance has stored a newer version.
class SettingsRefreshJob implements PollingJob {

    private static final Logger log = LoggerFactory.getLogger(SettingsRefreshJob.class);

    private final SettingsReadModel readModel;
    private final AtomicBoolean isFailing = new AtomicBoolean();

    SettingsRefreshJob(SettingsReadModel readModel) {
        this.readModel = readModel;
    }

    @Override
    public String jobName() {
        return "settings";
    }

    @Override
    public Duration interval() {
        return Duration.ofSeconds(1);
    }

    @Override
    public boolean isTransactional() {
        return false;
    }

    @Override
    public String dueCondition() {
        return "(select max(version) from shop_settings) > " + readModel.get().version();
    }

    @Override
    public int handleDue(int max) {
        try {
            readModel.refresh();
            isFailing.set(false);
        } catch (DataAccessException e) {
            if (!isFailing.getAndSet(true)) {
                log.atWarn()
                        .setCause(e)
                        .log("shop settings not read; the last version stays in force");
            }
        }
        return 0;
    }
}
