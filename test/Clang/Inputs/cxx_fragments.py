"""The fragments of C++ from which random_programs.py composes programs. That file explains the notation."""

# These need no header of the C++ library but <new>.
LANGUAGE = {
    "forms of delete": """
        struct @Plain { $T number; };
        struct @Counted { $T number; ~@Counted() { use(1); } };
        ---
        using Item = $any($T, @Plain, @Counted);
        Item *single = new Item(), *many = new Item[$N]();
        <<< delete single ||| delete[] single ||| free(single) ||| delete single; delete single >>>;
        <<< delete[] many ||| delete many ||| free(many) ||| delete[] (many + 1) ||| delete[] many; delete[] many >>>;
        $T *block = ($T *)malloc(sizeof($T));
        <<< free(block) ||| delete block ||| delete[] block >>>;
        $T *grown = <<< ($T *)malloc(sizeof($T)) ||| new $T >>>;
        free(realloc(grown, 20));
    """,
    "delete through a base": """
        struct @Base { <<< virtual ||| >>> ~@Base() {} long key = 0; };
        struct @Derived : @Base { $T items[$N] = {}; };
        struct alignas(64) @Aligned { $T number; };
        ---
        @Base *object = new @Derived;
        delete object;
        @Aligned *aligned = new @Aligned;
        <<< delete aligned ||| operator delete(aligned) >>>;
    """,
    "deleted object": """
        struct @Object {
          $T number = $K;
          $T get() const { return number; }
          virtual int kind() const { return 1; }
          virtual ~@Object() {}
        };
        ---
        @Object *object = new @Object;
        $T &number = object->number;
        delete object;
        <<< ||| use(object->get()); ||| use(object->kind()); ||| use(number); ||| number = 1; ||| delete object; >>>
    """,
    "shallow copy": """
        struct @Owner {
          $T *items = new $T[$N]();
          @Owner() = default;
          @Owner(const @Owner &other) <<< {} ||| = default; >>>
          ~@Owner() { delete[] items; }
        };
        static void @look(@Owner owner) { use(owner.items[$I]); }
        ---
        @Owner owner;
        $any(@look(owner), @Owner copy = owner);
    """,
    "dangling reference": """
        static const $T &@same(const $T &number) { return number; }
        struct @Box { $T number; const $T &get() const { return number; } };
        static auto @reader($T number) { return [<<< = ||| & >>>] { return number; }; }
        ---
        $T kept = $K;
        @Box box{$K};
        const $T &number = <<< @same(kept) ||| @same($K) ||| @Box{$K}.get() >>>;
        use(number);
        auto read = @reader($K);
        use(read());
    """,
    "unwinding": """
        struct @Failure { $T code; };
        static void @fail($T *&escaped) {
          $T local = $K;
          <<< ||| escaped = &local; >>>
          throw @Failure{local};
        }
        ---
        $T kept = 0, *pointer = &kept;
        try {
          @fail(pointer);
        } catch (@Failure &failure) {
          <<< ||| pointer = &failure.code; >>>
        }
        use(*pointer);
    """,
    "terminate": """
        static void @fail() <<< ||| noexcept >>> { throw $K; }
        struct @Guard { ~@Guard() noexcept(false) { <<< ||| throw 0; >>> } };
        ---
        try {
          @Guard guard;
          @fail();
        } catch (<<< int ||| long >>>) {
        }
        <<< ||| throw; >>>
    """,
    "pure virtual": """
        struct @Base {
          @Base() { <<< ||| start(); >>> }
          virtual ~@Base() { <<< ||| start(); >>> }
          void start() { run(); }
          virtual void run() = 0;
        };
        struct @Derived : @Base { void run() override { use($K); } };
        ---
        @Derived object;
        object.start();
    """,
    "dynamic type": """
        struct @Base { virtual ~@Base() {} virtual int kind() { return 0; } };
        struct @Left : @Base { $T number = 1; int get() { return 1; } };
        struct @Right : @Base { $T number = 2; };
        struct @Other { virtual ~@Other() {} virtual int kind() { return 1; } $T number = 3; };
        ---
        @Base base;
        @Left left;
        @Right right;
        @Other other;
        @Base *object = <<< &left ||| &right ||| &base >>>;
        use($any(static_cast<@Left *>(object)->number, static_cast<@Left &>(*object).get()));
        use(reinterpret_cast<@Left *>(<<< &left ||| &other ||| &right >>>)->$any(number, kind(), get()));
        use(dynamic_cast<@Left *>(<<< object ||| (@Base *)&right >>>)->number);
    """,
    "placement": """
        struct @Base { virtual ~@Base() {} virtual int kind() { return 0; } };
        struct @Object : @Base { $T number = $K; int kind() override { return 1; } };
        ---
        $array(words, long, 3);
        @Object *object = new ((char *)words + $int(<<< 8 ||| 1 ||| 16 >>>)) @Object;
        <<< ||| object->~@Object(); ||| memset((void *)object, 0, sizeof *object); >>>
        use(object->$any(number, kind()));
    """,
    "null object": """
        struct @Object { $T number = $K; int constant() { return 1; } };
        static void @ignore($T &) {}
        ---
        @Object object, *present = &object, *absent = nullptr;
        use(<<< present ||| absent >>>->constant());
        @Object &reference = *<<< present ||| absent >>>;
        $T *number = <<< &object.number ||| nullptr >>>;
        @ignore(*number);
        $T @Object::*member = &@Object::number;
        use(<<< present ||| absent >>>->*member);
    """,
    "enum": """
        enum @Color { @red, @green, @blue };
        ---
        @Color color = static_cast<@Color>($int(<<< 3 ||| 4 ||| -1 >>>));
        use(color);
        @Color colors[$N];
        memset(colors, <<< 0 ||| $K >>>, sizeof colors);
        use(colors[$I]);
    """,
    "missing return": """
        static $any($T, bool, $F) @sign(int number) {
          if (number > 0) return 1;
        }
        ---
        $any(, $F result =) @sign($int(<<< $K ||| 0 >>>));
        auto lambda = [](int number) -> $T { if (number) return 1; };
        lambda($int(<<< $K ||| 0 >>>));
    """,
    "new array": """
        int length = $int(<<< $N ||| $I ||| -1 >>>);
        $T *items = new $T[length]();
        use(items[$I]);
        delete[] items;
        $T *single = new $T<<< [$N]() ||| ($N) >>>;
        single[1] = $K;
    """,
}

LIBRARY = {
    "index of a container": """
        $any(std::vector, std::deque)<$T> items($N);
        items[$int(<<< $I ||| $N ||| -1 >>>)] = $K;
        use(items.at(<<< $I ||| $N >>>));
        use(*(items.begin() + $int(<<< $I ||| $N ||| -1 >>>)));
        use(items.begin() + $int(<<< $N ||| $N + 1 >>>) == items.end());
    """,
    "capacity": """
        std::vector<$T> items;
        items.<<< resize ||| reserve >>>($N);
        items[$I] = $K;
        use(items.data()[<<< $I ||| $N >>>]);
        std::vector<bool> flags($N);
        flags[<<< $I ||| $N >>>] = true;
    """,
    "empty container": """
        $any(std::vector, std::deque, std::list)<$T> items(1);
        items.pop_back();
        <<< ||| use(items.front()); ||| use(items.back()); ||| items.pop_back(); ||| use(*items.begin());
            ||| items.erase(items.begin()); ||| ++items.begin(); ||| --items.end(); >>>
    """,
    "invalidation": """
        std::vector<$T> items($N);
        items.reserve($N + 1);
        auto last = items.end() - 1;
        <<< items.push_back(1); ||| items.resize(40); ||| items.erase(items.begin()); ||| items.clear();
            ||| items.insert(items.begin(), 1); ||| items.pop_back(); ||| items.assign($N, 1); >>>
        use(*last);
        $T &first = items[0];
        <<< ||| items.push_back(2); >>>
        use(first);
    """,
    "erasing in a loop": """
        $any(std::vector, std::list, std::set)<int> items{1, 2, 3}, other{1};
        for (auto item = items.begin(); item != items.end();) {
          if (*item == 2) <<< item = items.erase(item); ||| items.erase(item); >>>
          else ++item;
        }
        use(items.begin() == <<< items ||| other >>>.end());
        items.erase(<<< items ||| other >>>.begin());
    """,
    "map": """
        $any(std::map, std::unordered_map)<int, $T> table;
        table[$K] = 1;
        auto entry = table.find(<<< $K ||| 0 >>>);
        <<< ||| table.erase($K); ||| table.clear(); >>>
        use(entry->second);
    """,
    "algorithms": """
        std::vector<int> items{3, 1, 2}, copy(<<< 3 ||| 2 >>>);
        std::copy(items.begin(), items.end(), copy.begin());
        use(*std::find(items.begin(), items.end(), <<< 2 ||| 4 >>>));
        std::sort(items.begin(), items.end(), [](int a, int b) { return a <<< < ||| <= ||| > >>> b; });
        use(std::lower_bound(items.begin(), items.end(), 2) == items.end());
    """,
    "string": """
        std::string text($N + $any(0, 20), 'a');
        use(text[<<< $I ||| text.size() + 1 >>>]);
        const char *letters = <<< text.c_str() ||| (text + "b").c_str() >>>;
        <<< ||| text.append(40, 'b'); >>>
        use(*letters);
        text.clear();
        <<< ||| use(text.front()); ||| text.pop_back(); ||| text.substr(1); >>>
    """,
    "array and optional": """
        std::array<$T, $N> items{};
        use(items[$int(<<< $I ||| $N >>>)]);
        std::optional<$T> number = $K;
        <<< ||| number.reset(); >>>
        use($any(*number, number.value()));
        std::string_view view = $TEXT;
        use(view[<<< $I ||| $N >>>]);
    """,
    "smart pointers": """
        auto owner = $any(std::make_unique, std::make_shared)<$T>($K);
        $T *borrowed = owner.get();
        <<< ||| owner.reset(); ||| std::unique_ptr<$T> second(borrowed); >>>
        use(*borrowed);
        auto next = std::move(owner);
        use(*<<< next ||| owner >>>);
        std::unique_ptr<$T<<< [] ||| >>> > many(new $T[$N]);
    """,
    "threads": """
        std::mutex mutex;
        $T count = 0;
        std::thread worker([&] {
          <<< std::lock_guard guard(mutex); ||| >>>
          count++;
        });
        mutex.lock();
        count++;
        mutex.unlock();
        <<< worker.join(); ||| ||| worker.join(); mutex.unlock(); ||| worker.join(); worker.join(); >>>
    """,
}
