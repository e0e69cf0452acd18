package com.winemall.planted.roles;

import java.util.UUID;
import org.springframework.data.repository.Repository;

interface Corks extends Repository<Object, UUID> {}
