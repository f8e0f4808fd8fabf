"""The fragments of C from which random_programs.py composes programs. That file explains the notation."""

MEMORY = {
    "index": """
        $array(items, $T, $N);
        items[$int(<<< $I ||| $N ||| -1 ||| $N + $K >>>)] $any(=, +=, |=) $K;
        use(items[$int(<<< $I ||| $N ||| -1 ||| $N + $K >>>)]);
    """,
    "loops": """
        static void @fill($T *items, int count) {
          for (int i = 0; <<< i < count ||| i <= count >>>; i++) items[i] = i;
        }
        ---
        $array(items, $T, $N);
        @fill(items, $int($N));
        for (int i = <<< $N - 1 ||| $N >>>; i >= <<< 0 ||| -1 >>>; i--) use(items[i]);
        for ($T *item = items; item != items + $N; item++) use(<<< *item ||| item[1] >>>);
    """,
    "matrix": """
        $any(static,) $T cells[$N][3] = {{0}};
        cells[$int(<<< $I ||| $N >>>)][$int(<<< 2 ||| 3 ||| -1 >>>)] = $K;
        use(cells[0][0]);
    """,
    "array in a struct": """
        struct @record { $T before; $T items[$N]; $T after; };
        ---
        $array(records, struct @record, 2);
        records[0].items[$int(<<< $I ||| $N ||| -1 >>>)] = $K;
        use(records[$int(<<< 1 ||| 2 >>>)].$any(before, after));
        struct @record copy = records[$int(<<< 1 ||| 2 >>>)];
        records[$int(<<< 0 ||| 2 >>>)] = copy;
    """,
    "size of an allocation": """
        struct @packet { long length; $T data[]; };
        ---
        struct @packet *packet = (struct @packet *)malloc(sizeof *packet + <<< $N ||| ($N - 1) >>> * sizeof($T));
        packet->data[$N - 1] = $K;
        free(packet);
        $W *items = ($W *)malloc(<<< $N * sizeof *items ||| $N ||| $N * sizeof *items - 1 ||| $int(0) >>>);
        items[$N - 1] = $K;
        free(items);
    """,
    "list": """
        struct @node { $T key; struct @node *next; };
        ---
        struct @node *head = 0;
        for (int i = 0; i < $N; i++) {
          struct @node *node = (struct @node *)malloc(sizeof <<< *node ||| node >>>);
          node->key = i;
          node->next = head;
          head = node;
        }
        for (struct @node *node = head; node; node = node->next) use(<<< node ||| node->next >>>->key);
        while (head) {
          struct @node *old = head;
          <<< head = old->next; free(old); ||| free(old); head = old->next; >>>
        }
    """,
    "free": """
        static void @release(void *block) { free(block); }
        ---
        $T local[$N] = {0}, copy[$N];
        static $T global[$N];
        $T *items = ($T *)calloc($N, sizeof *items), *alias = items + $I;
        $any(free, @release)(<<< items ||| items + 1 ||| local ||| global ||| (void *)$TEXT >>>);
        <<< ||| use(*alias); ||| *alias = $K; ||| @release(items); ||| memcpy(copy, items, sizeof copy);
            ||| memset(items, 0, $N); ||| use(realloc(items, $K) != 0); ||| use(strlen((char *)items));
            ||| $T *fresh = ($T *)calloc($N, sizeof *items); use(*alias + *fresh); ||| (void)*(volatile $T *)alias; >>>
    """,
    "realloc": """
        $T *old = ($T *)calloc($N + 1, sizeof *old);
        $T *items = ($T *)realloc(old, ($N + $any(0, 1, 20)) * sizeof *old);
        use(<<< items[$I] ||| old[$I] ||| items[$N + 21] >>>);
        free(<<< items ||| old >>>);
    """,
    "arguments of allocations": """
        char *aligned = (char *)aligned_alloc($int(<<< 16 ||| 24 >>>), $int(<<< 48 * $K ||| 48 * $K + 1 >>>));
        free(aligned);
        free(calloc($value(unsigned long, <<< $N ||| ULONG_MAX / 2 >>>), 4));
        free(malloc($int(<<< $N ||| -$N >>>)));
    """,
    "scope": """
        $T outer[$N] = {0}, *pointer = outer;
        $any(if ($int(1)), for (int i = 0; i < 2; i++),) {
          $T inner[$N] = {0}, single = $K;
          pointer = <<< outer + $I ||| inner + $I ||| &single >>>;
          use(*pointer);
        }
        $any(use(*pointer), *pointer = $K);
    """,
    "scope of a round": """
        $T first = 0, *previous = &first;
        for (int i = 0; i < $N; i++) {
          $T current = i;
          previous = <<< &first ||| &current >>>;
          if (i == $I) $any(break, continue);
        }
        use(*previous);
    """,
    "return": """
        static $T *@address($T parameter) {
          static $T kept;
          $T local = parameter, items[$N] = {0};
          $T *result = <<< &kept ||| &local ||| &parameter ||| items + $I >>>;
          return result;
        }
        ---
        $T *pointer = @address($K);
        $any(use(*pointer), *pointer = $K);
    """,
    "literal": """
        char copy[] = $TEXT;
        char *text = <<< copy ||| (char *)$TEXT >>>;
        $any(text[$I] = 'x', memset(text, 'x', 1), strcpy(text, "x"));
        const char *literal = $TEXT;
        use(literal[$int(<<< $N ||| $N + 1 >>>)]);
    """,
}

LIBRARY = {
    "memory functions": """
        $array(small, char, $N);
        $array(large, char, $N + 8);
        memset(small, $K, $int(<<< $N ||| $N + 1 >>>));
        $any(memcpy, memmove)(large, small, $int(<<< $N ||| $N + 1 >>>));
        $any(memcpy, memmove)(small, large, $int(<<< $N ||| $N + 1 >>>));
        large[0] = $any($K, 0);
        use(!memcmp(small, large, $int(<<< $N ||| $N + 1 >>>)));
        use(!memchr(small, 'x', $int(<<< $N ||| $N + 1 >>>)));
    """,
    "overlap": """
        $array(items, $T, 2 * $N);
        memcpy(items + $int(<<< $N ||| $N - 1 ||| 1 >>>), items, $N * sizeof *items);
        <<< memmove ||| memcpy >>>(items, items + 1, $int($N) * sizeof *items);
    """,
    "overlap of strings": """
        char other[] = $TEXT;
        $array(text, char, 60);
        strcpy(text, $TEXT);
        strcpy(text, <<< other ||| text + 1 >>>);
        strncpy(text, <<< other ||| text + 1 >>>, $N);
        strcat(text, <<< other ||| text + 1 >>>);
        strncat(text, <<< other ||| text + 1 >>>, 30);
    """,
    "writing strings": """
        $array(text, char, $N + 1);
        strcpy(text, <<< $TEXT ||| $TEXT "x" >>>);
        strncpy(text, "a", $int(<<< $N + 1 ||| $N + 2 >>>));
        strcat(text, <<< &$TEXT[1] ||| $TEXT >>>);
        text[1] = 0;
        strncat(text, $TEXT, $int(<<< $N - 1 ||| $N >>>));
        sprintf(text, <<< "%s" ||| "%s!" >>>, $TEXT);
        snprintf(text, $int(<<< $N + 1 ||| $N + 2 >>>), "%s%d", $TEXT, $K);
        sscanf(<<< $TEXT ||| $TEXT "x" >>>, "%s", text);
    """,
    "reading strings": """
        char copy[40] = "";
        $array(text, char, $N);
        memset(text, '1', $N);
        <<< text[$N - 1] = 0; use(strlen(text)); ||| use(strlen(text)); ||| use(!strchr(text, 'x'));
            ||| use(!strrchr(text, '1')); ||| use(!strcmp(text, "11111111111")); ||| use(!strstr(text, "x"));
            ||| strcpy(copy, text); ||| strcat(copy, text); ||| free(strdup(text)); ||| use(strspn(text, "1"));
            ||| use(strnlen(text, $N + 1)); ||| use(strtol(text, 0, 10)); ||| use(atoi(text)); ||| puts(text);
            ||| printf("[%s]", text); ||| fprintf(stdout, "[%s]", text); ||| fputs(text, stdout);
            ||| fwrite(text, 1, $N + 1, stdout); ||| snprintf(copy, sizeof copy, "[%s]", text); >>>
    """,
    "freed string": """
        char *text = strdup($TEXT);
        <<< ||| free(text); >>>
        $any(puts(text), printf("[%s]", text), use(strlen(text)), use(!strcmp(text, "a")), use(atoi(text)));
    """,
    "null argument": """
        char text[] = $TEXT, copy[20], *null = 0;
        memcpy(copy, <<< text ||| null >>>, $int($any(0, 1)));
        memset(<<< copy ||| null >>>, 0, $int($any(0, 1)));
        use(!memcmp(<<< text ||| null >>>, text, $int(0)));
        use(strlen(<<< text ||| null >>>));
    """,
    "sorting": """
        static int @compare(const void *left, const void *right) { return *(const $T *)left < *(const $T *)right; }
        ---
        $array(items, $T, $N);
        qsort(items, $int(<<< $N ||| $N + 1 >>>), sizeof *items, @compare);
    """,
}

ARITHMETIC = {
    "overflow": """
        $S high = $value($S, $MAX - $K), low = $value($S, $MIN + $K);
        use(high + $int(<<< $K ||| $K + 1 >>>));
        use(low - $int(<<< $K ||| $K + 1 >>>));
        use($any(high, low) * $int(<<< 1 ||| 2 ||| -2 >>>));
        high += $int(<<< $K ||| $K + 1 >>>);
        low -= $K;
        <<< ||| $any(high++, ++high); ||| $any(low--, --low); ||| use(-low); ||| high *= 2; ||| (void)(high + 1); >>>
    """,
    "overflow of constants": """
        use($MAX - $K + <<< $K ||| 10 >>>);
        $S product = $MAX / 2 * <<< 2 ||| 3 >>>;
        if ($MAX + <<< 0 ||| 1 >>> > 0) use(product);
    """,
    "overflow in a loop": """
        $S power = 1;
        for (int i = 0; i < $BITS - <<< 2 ||| 1 >>>; i++) $any(power *= 2, power += power);
        unsigned short factor = $int(<<< 46340 ||| 46341 >>>);
        use(factor * factor);
    """,
    "shift": """
        $S number = $value($S, $K);
        use(number >> $int(<<< $BITS - 1 ||| $BITS ||| -$K >>>));
        use((unsigned $S)number << $int(<<< $BITS - 1 ||| $BITS + $I ||| -1 >>>));
        use($value($S, <<< $K ||| -$K ||| $MAX >>>) << 2);
        number $any(>>=, <<=) $value(long, <<< $K ||| $BITS ||| 4294967296 >>>);
    """,
    "division": """
        $T small = $K;
        small $any(/=, %=) $int(<<< $N ||| 0 >>>);
        use($int($K) $any(/, %) $value($T, <<< $N ||| 0 >>>));
        use($value($S, <<< $MIN + 1 ||| $MIN >>>) $any(/, %) $int(-1));
    """,
    "float cast": """
        use(($T)$value($F, <<< $K.5 ||| 1e20 ||| -1e20 ||| NAN ||| INFINITY >>>));
        unsigned char byte = $value($F, <<< 255.5 ||| 256 ||| -1 >>>);
        int whole = $value(double, <<< 2147483647.5 ||| 2147483648.0 >>>);
        whole += $value(double, <<< -1 ||| 1 >>>);
        use(byte);
    """,
    "builtin": """
        use($any(__builtin_clz, __builtin_ctz, __builtin_ctzl)($int(<<< $K ||| 0 >>>)));
    """,
    "pointer arithmetic": """
        $T items[$N] = {0}, *start = items, *null = 0;
        use(<<< start ||| null >>> + $int(1) != 0);
        use(start + $value(unsigned long, <<< $I ||| ULONG_MAX >>>) != 0);
        use(items + $int(<<< $N ||| $N + 1 >>>) != 0);
    """,
}

RULES = {
    "null": """
        struct @pair { $T first, second; };
        static struct @pair *@find(struct @pair *pair, int key) { return key == $K ? pair : 0; }
        static void @nothing(void) {}
        ---
        struct @pair pair = {1, 2};
        use(@find(&pair, <<< $K ||| 0 >>>)->$any(first, second));
        @find(&pair, <<< $K ||| 0 >>>)->second = $K;
        use(&@find(&pair, <<< $K ||| 0 >>>)->second != 0);
        pair = *@find(&pair, <<< $K ||| 0 >>>);
        void (*callback)(void) = <<< @nothing ||| 0 >>>;
        callback();
    """,
    "attributes": """
        __attribute__((nonnull)) static void @take(int *pointer) {}
        __attribute__((returns_nonnull)) static int *@give(int *pointer) { return pointer; }
        ---
        int number = $K, *null = 0;
        @take(<<< &number ||| null >>>);
        @give(<<< &number ||| null >>>);
    """,
    "alignment": """
        struct @header { char tag; $W length; };
        ---
        $array(words, long, 6);
        char *bytes = (char *)words;
        *($W *)(bytes + $int(<<< 8 ||| 1 >>>)) = $K;
        use(*($W *)(bytes + $int(<<< 8 ||| 7 >>>)));
        use(((struct @header *)(bytes + $int(<<< 16 ||| 3 >>>)))->$any(tag, length));
        use(!__builtin_assume_aligned(bytes + $int(<<< 8 ||| 4 >>>), 8));
    """,
    "packed": """
        struct __attribute__((packed, aligned(8))) @wire { <<< long ||| char >>> tag; $W length; };
        ---
        $any(static,) struct @wire wire = {1, $K};
        $W *length = &wire.length;
        use(wire.length + *length);
    """,
    "bool": """
        $array(flags, bool, $N);
        memset(flags, $int(<<< 1 ||| 2 ||| 255 >>>), $N);
        use(flags[$I]);
        union { unsigned char byte; bool flag; } both;
        both.byte = <<< 0 ||| $K + 1 >>>;
        if (both.flag) use(1);
    """,
    "variable length": """
        int length = $int(<<< $N ||| 0 ||| -$K >>>);
        $T items$any([length], [2][length], [length][2]);
        use(sizeof items);
    """,
    "unreachable": """
        __attribute__((noreturn)) static void @stop(void) {}
        ---
        switch ($int(<<< 0 ||| 1 ||| 2 >>>)) {
        case 0: break;
        case 1: @stop();
        default: __builtin_unreachable();
        }
    """,
    "failure": """
        int result = $int($K);
        assert(result <<< == ||| != >>> $K);
        if (result == $K) {
          <<< use(result) ||| abort() ||| exit($K) ||| exit(EXIT_FAILURE) ||| _Exit($K) ||| __builtin_trap()
              ||| exit_status = $K ||| exit_status = -1 >>>;
        }
    """,
}

THREADS = {
    "race": """
        static pthread_mutex_t @locks[2] = {PTHREAD_MUTEX_INITIALIZER, PTHREAD_MUTEX_INITIALIZER};
        static void *@work(void *shared) {
          pthread_mutex_lock(&@locks[0]);
          $any((($T *)shared)[$I]++, (($T *)shared)[$I] = 1, memset(shared, 1, $N * sizeof($T)));
          pthread_mutex_unlock(&@locks[0]);
          return 0;
        }
        ---
        $T copy[$N];
        $array(items, $T, $N);
        pthread_t worker;
        pthread_create(&worker, 0, @work, items);
        pthread_mutex_t *lock = &@locks[<<< 0 ||| 1 >>>];
        pthread_mutex_lock(lock);
        items[$I] = $K;
        pthread_mutex_unlock(lock);
        <<< ||| use(items[$I]); ||| items[$I] = 1; ||| memcpy(copy, items, sizeof copy);
            ||| use(__atomic_load_n(&items[$I], __ATOMIC_SEQ_CST)); ||| use(*(volatile $T *)&items[$I]); >>>
        pthread_join(worker, 0);
    """,
    "neighbors": """
        static struct { unsigned mine : 3, <<< : 0, ||| >>> yours : 3; $T slots[2]; } @shared;
        static void *@work(void *unused) {
          @shared.yours = 1;
          @shared.slots[<<< 1 ||| 0 >>>] = $K;
          return unused;
        }
        ---
        pthread_t worker;
        pthread_create(&worker, 0, @work, 0);
        @shared.mine = 2;
        @shared.slots[0] = $K;
        pthread_join(worker, 0);
    """,
    "publication": """
        static $T @data;
        static int @ready;
        static void *@publish(void *unused) {
          @data = $K;
          __atomic_store_n(&@ready, 1, <<< __ATOMIC_SEQ_CST ||| __ATOMIC_RELAXED >>>);
          <<< ||| @data = 0; >>>
          return unused;
        }
        ---
        @ready = 0;
        pthread_t worker;
        pthread_create(&worker, 0, @publish, 0);
        while (!__atomic_load_n(&@ready, <<< __ATOMIC_SEQ_CST ||| __ATOMIC_RELAXED >>>)) {}
        use(@data);
        pthread_join(worker, 0);
    """,
    "free beside a thread": """
        static void *@read(void *shared) { return *($T *)shared ? shared : 0; }
        ---
        $T *shared = ($T *)calloc(1, sizeof *shared);
        pthread_t reader;
        pthread_create(&reader, 0, @read, shared);
        <<< pthread_join(reader, 0); free(shared); ||| free(shared); pthread_join(reader, 0); >>>
        <<< ||| pthread_join(reader, 0); ||| pthread_detach(reader); >>>
    """,
    "readers and writers": """
        static pthread_rwlock_t @lock = PTHREAD_RWLOCK_INITIALIZER;
        static $T @count;
        static void *@work(void *unused) {
          <<< pthread_rwlock_wrlock ||| pthread_rwlock_rdlock >>>(&@lock);
          @count++;
          pthread_rwlock_unlock(&@lock);
          return unused;
        }
        ---
        pthread_t workers[2];
        for (int i = 0; i < 2; i++) pthread_create(&workers[i], 0, @work, 0);
        for (int i = 0; i < 2; i++) pthread_join(workers[i], 0);
        <<< ||| pthread_rwlock_unlock(&@lock); >>>
    """,
    "mutex": """
        static void *@unlock(void *lock) {
          pthread_mutex_unlock((pthread_mutex_t *)lock);
          return 0;
        }
        ---
        pthread_t other;
        $raw(lock, pthread_mutex_t, 1);
        pthread_mutex_init(lock, 0);
        <<< pthread_mutex_lock(lock); ||| >>>
        <<< @unlock(lock); ||| pthread_create(&other, 0, @unlock, lock); pthread_join(other, 0);
            ||| @unlock(lock); @unlock(lock); ||| ||| pthread_mutex_t copy = *lock; @unlock(&copy); @unlock(lock); >>>
        pthread_mutex_destroy(lock);
        <<< ||| pthread_mutex_lock(lock); @unlock(lock); >>>
    """,
    "freed mutex": """
        pthread_mutex_t *lock = (pthread_mutex_t *)malloc(sizeof *lock);
        pthread_mutex_init(lock, 0);
        pthread_mutex_lock(lock);
        <<< pthread_mutex_unlock(lock); free(lock); ||| free(lock); pthread_mutex_unlock(lock); >>>
    """,
}

COMMON = MEMORY | LIBRARY | ARITHMETIC | RULES | THREADS

# MemorySanitizer needs an instrumented C++ library, so missing values are only in C.
ONLY_C = {
    "missing value": """
        static void @set($T *result, int is_wanted) { if (is_wanted) *result = $K; }
        ---
        $T number, *pointer;
        @set(&number, $int(<<< 1 ||| 0 >>>));
        $any(use(number), use(number + 1), use(number > 3 ? 1 : 2), switch (number) { case 1: use(1); });
        if ($int(<<< 1 ||| 0 >>>)) pointer = &number;
        if (pointer) use(1);
        $F real;
        if ($int(<<< 1 ||| 0 >>>)) real = $K;
        if (real > 1) use(1);
    """,
    "missing element": """
        $raw(items, $T, $N);
        $raw(copy, $T, $N);
        for (int i = <<< 0 ||| 1 >>>; i < <<< $N ||| $N - 1 >>>; i++) items[i] = i;
        $any(memcpy, memmove)(copy, items, <<< $N ||| ($N - 1) >>> * sizeof *items);
        for (int i = 0; i < $N; i++) use(copy[i]);
    """,
    "missing member": """
        struct @record { $T first; unsigned low : 3, high : 3; $W last; };
        static struct @record @make(void) {
          struct @record record;
          <<< record.first = 1; ||| >>>
          <<< record.high = 2; ||| >>>
          <<< record.last = 3; ||| >>>
          return record;
        }
        ---
        struct @record record = @make(), copy = record;
        use(copy.first + copy.high + copy.last);
    """,
    "missing bytes": """
        union { char byte; $W whole; } both;
        both.<<< whole ||| byte >>> = $K;
        if (both.whole > 300) use(1);
        struct { char tag; $W number; } left, right;
        <<< memset(&left, 0, sizeof left); ||| >>>
        memset(&right, 0, sizeof right);
        left.tag = left.number = 0;
        use(!memcmp(&left, &right, sizeof left));
    """,
    "missing terminator": """
        $raw(text, char, $N + 4);
        $any(memcpy, strncpy)(text, $TEXT, <<< $N + 1 ||| $N >>>);
        $any(use(strlen(text)), use(!strcmp(text, $TEXT)), use(text[$N]));
    """,
    "missing after growth": """
        $T *items = calloc($N, sizeof *items);
        items = realloc(items, 2 * $N * sizeof *items);
        use(items[<<< $I ||| $N + $I >>>]);
        free(items);
        int number;
        sscanf(<<< "$K" ||| "x" >>>, "%d", &number);
        use(number);
    """,
    "skipped initializer": """
        if ($int(<<< 0 ||| 1 >>>)) goto @skipped;
        $T number = $K;
        @skipped:
        use(number);
    """,
    "compound literal": """
        $T *items = ($T[$N]){0};
        if ($int(<<< 0 ||| 1 >>>)) {
          items = ($T[$N]){$K};
        }
        use(items[$int(<<< $I ||| $N >>>)]);
    """,
    "type of a function": """
        static int @first(<<< int * ||| char * ||| long >>> argument) { return $K; }
        ---
        int number = 0, (*call)(int *) = (int (*)(int *))@first;
        use(call(&number));
    """,
}
