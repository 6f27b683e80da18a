"""The content of a REST API's pages: its introduction, and its operations with their bodies, samples and commands.

    overview.py     the introduction; connections.py has the choices of servers and credentials
    tags.py         a page for each tag; large_tags.py and overflow.py divide one, by the estimate in page_sizes.py
    inline_types.py the page for the small inline types of a tag
    operations.py   one operation, with summaries.py, payloads.py, body_fields.py, sample_entries.py and code_samples.py
    bodies/         the samples of bodies
    request_builder.py  the request that sends one, with parameter_styles.py, request_bodies.py, variables.py,
                    server_urls.py and receiving.py; curl.py prints it
    console_inputs.py   where the console puts the values that readers type; origins.py lists the hosts that it calls
    callbacks.py    links callbacks to their operations; links.py resolves the links in descriptions

templates/parts/exchange.md.j2 lays an operation out. A page contains every choice of media type and sample, and a
script hides the others, so that print, the Markdown copy and pages without JavaScript need no second layout.
Python and JavaScript are printed in the browser: highlighting them for every choice would multiply the size of a page.

A split tag keeps its file, and search lists its operations under it: users link to that file, and a tag's size should
not affect the ranking. A callback is stored as a webhook named after its operation, so that the model, the catalogs and
the diff need no second kind of incoming request.
"""
