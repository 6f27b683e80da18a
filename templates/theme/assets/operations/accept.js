// Makes the samples of a request ask for the response that the reader has chosen.
"use strict";
{
  const { findRequest } = window.apiglotOperations;

  /** Returns a function that sets the Accept header of the request before a box of responses. */
  function linkAcceptHeader(responses) {
    const panel = findRequest(responses)?.querySelector(".samples");
    return (accept) => panel?.connection?.choose({ accept });
  }

  Object.assign(window.apiglotOperations, { linkAcceptHeader });
}
