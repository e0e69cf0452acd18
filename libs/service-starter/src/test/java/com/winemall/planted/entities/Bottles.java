package com.winemall.planted.entities;

import java.util.UUID;
import org.springframework.data.repository.Repository;

interface Bottles extends Repository<Bottle, UUID> {}
